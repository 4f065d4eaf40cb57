import { gunzipSync } from 'node:zlib'

/**
 * The database of an etcd 3.5.16 member, after two learners were added and promoted. It includes free pages,
 * but not the preallocated space at the end.
 */
export const GROWN = gunzipSync(
  Buffer.from(
    'H4sIAAAAAAACA+3aPW/TQBgH8LgpUNqqdGJhAN3cpHd+OSeZkEBi6UJRkRCqqot9UQNOUtlOVFRl6MLAwMKEWFj5AHwNFpj6BbrQzwBn/BDSKs' +
      'UW4qVI/1/knp/4nOfuHFd6rFQquXlqT46WT+ayndU8rlZO+0IuUbxI7frx9Re1D7WVCgAAAAAAAABcOFZB/T9fUP8vUftu9cYn9vrebawoAAAA' +
      'AAAAwMUzN2kXJ88D3potq+9vUfyengPcpfjEbFenjl+2Tsc3zZ8rpr1D8SMr/x3B9+ORdfrzD6l/auXxZzOoa1PHl6p5/mOzqUjFvaLJqGG6e3' +
      '4fa7KfPeNYNtsCnbOpR92kO+jTYevbe4NIJ2USbiU6LuwYRMMk1XHZwa3QlaDTHpoMZnhO3avzp/pZUbJIq0QXderpXvunA//xCxBOo7pP8SHF' +
      'mxR/nDpuu77n6IYMmjKUgocHrBuyli1tn/uuz6UtpdvgTd5cY3tax1ubGwlrPWa7abrXWl8Xtl/n5iVadlNwm22vsW6yoVXc1zFrpfFQj5UjZL' +
      'vtBx1lt4WnO3kCIXxP+A3p2o7ZdTzX9ctkcGZlaHtBoIRUzbbd8HjIKYMjOOe23Wh6judJVwrJS2QQWYa+6mnWYjoNwppgY1r6nVj3BiMdFl+p' +
      'VJW9TNnt+ITiV3RZFih+Q7dzFgeDfudBqlJ9wEYD8w3LJjDrIs2atZlQlC9YdtaslTc9zJ0x2DHdRmbiHRUlemxSJl3zbe6nO91+qPdpVAsme+' +
      '/MjAEAAAAA4Leq/kf1/xHqf9T/qP/L1v/bFD8/U/+//JX6f9a6nvNQoHTJv4iSHwAAAADgr5pH/Y/6H/U/6v9/UP8vTdX/VfwrBgAAAAD4474C' +
      'mPH8aABQAAA=',
    'base64',
  ),
)

/** A database that etcdutl 3.5.33 has restored from a snapshot of the same cluster, for three members. */
export const RESTORED = gunzipSync(
  Buffer.from(
    'H4sIAAAAAAACA+3YTU/UQBwG8O0uKBJEL54lPSPMTDsvXeNJDx44KAQTo4R02yFs3BdoywY0a9QDFxPv3vwSfglPxiMnj3rAr6BTO8CyAbuaiC' +
      'Q+P1La/7bbmXbaTZ6pVApjdr2/N7VfzTeuFnW1ctx3a9zW03b94cvSq+1rN3cqAAAAAAAAAHDuOCX5v1aS/y/b9d3Pr299e7zIcUcBAAAAAAAA' +
      'zp/q4XrycD7gnVnyfD9j6/d2fuCOrffNcmlg/wXneH3d/Lto1rdt/dAp5hEO9rec4+d/aY/fdIr6q+nUlYH9E7Wi/T2zhK0waZddTLiVrZ9+jH' +
      'O4nc9xTOUN2O8s6l4zbXY7drfz87NuS6ejNLic6qT0wKi1lWY6GbVz03Yk7NcemBZM97w5Pkee6J2yxlo6THXZQW3dbvyy40czQMT26p6tXwzV' +
      'H2193ywsjAiLlGgEIQsDTp+5zdite0QRTikljEmPEp+RYNbd0DpZXlxI3fojdz3LNurz85TJOWL+aJ0FlFB3ZdbthG3t1l2dRfEN6vYla0i9xl' +
      'hIFYvj2C/Or5gQnqe49IgMfBFw5o9wfjZ8fub246DBPM48qbyYiUgX56dcKCG4UlJxnzEeBFSN0IA33IDn9u19X010u9vTcfkwZeGoY5S/iyu2' +
      '3rVjMmHrN/Zdzuuo21lbysLMXFyvax6v/AKYYJJIXxJhbqWvSGBGiFLJqVTCZ57Z9LjvS/OhGT9ixlEF3ONc+IIKYq7SvAndVfPg9cy1roWtVP' +
      'dNK2nTPL2dbLXZifW27UjNNHjwIjv4HQYAAAAAOAs15H/kf+R/5P+zzv+TA/m/it9hAAAAAICzMHaO8n/V5v+nQ/n/bbVo/xPy/z/I/0fhbGYg' +
      '3+c2B/O+L7mnlYgCEQtK4iIvn5QmR8zjzXRBh0lHJ249S7Z0v8GjKKQiNLlccRITG8hPSKF/OKPwlwP5sq2fDwXy3ZJAfkrObhU355TI/jtBfB' +
      'xBHAAAAADgP/EDVrIGAABQAAA=',
    'base64',
  ),
)
