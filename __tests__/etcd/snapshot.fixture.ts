import { gunzipSync } from 'node:zlib'

/** The output of `etcdctl snapshot save` for a member of etcd 3.5.30 with one key. */
export const SNAPSHOT = gunzipSync(
  Buffer.from(
    `
H4sIAAAAAAACA+3cv2/TQBQH8NhJoEQtFCaYqE5CSDRK4yTEqUEMwIKEVJEqSPxIwzU+UwvHrmzHAkoHJP4Chq4wsiIBAyNiQGys
LLCVJRsTA3BuLlEc0RhUUQJ8P9HFfvH57LOtSO8pSiLRlRLLzvvJjhyuTEc/7/kmpEU8IZZvr2Y+zN4420gAAAAAAAAAwNiRdpj/
7xXLY5/qT77eu/4aVxQAAAAAAABg/Mj9ZaZfD3jMW5jfz4j4uagDnBdxh7d9A9v3SNH4qNStC/TiMn9LDsQXpOj4S6L/QxFv8rcD
g+PL3eM/5Y1a1G3FTYa2/ZXt+0j99bDGMZno/ogh3KfKAtMzHVtslrY+cyzm/cwBax5zYzs2rbbnMzeu2y12J66LxajH4jq1WGt5
5FlFr0XYqrwZ5fmioZYMvVKiOq0oa8TUiaaoalmtKOWKqhaU/BYlS1YZc2vVix7RrpEV31/V5uaUgprL85eildRiJU/qWWLTFiMa
0ZlB25ZP1sWJNVzWcgKmx8/Dp9v3SfbX8+LJLIm4LibV+5UKE09yGDcd21j0qc/WSODwexLO4EdT5GfPb6/T4Bc84HMwqOWxdb6z
Z/I7afsN09bZ7d4Tw8fpPZ0SvlwAAAAAAGCsJH9j/n9OxFeG8n9rKP+/L/q/FHFBjub/l/6j/D96cvvFnRC7XeZH4KdXzJ3M5f9g
ieDubpQIsqRpmTy/HrWjOk/q/2opITVQSpDxPQUAAAAAADuX2sX8f1HEj4by/2dD+T8byv8fIP//xfw/OspB3g4NbO7/SUMmyUeZ
lg/LM9KJdECtNkPJ4C8uGaRRMgAAAAAAgBEWPtObtanamY13y0fsU5u5Ny8mPp6WN4KFV80lVz7+5TtRVSngIFAAAA==
`,
    'base64',
  ),
)

/** A snapshot of etcd 3.4.23 for s390x, run under QEMU: the member `big`, 12 values of 1500 bytes, a lease. */
export const BIG_ENDIAN_SNAPSHOT = gunzipSync(
  Buffer.from(
    `
H4sIAAAAAAACA+3dS2sTURTA8Zs0k3f1VlTGhVgGBNHSZlLbpHEjPsCFC61W8EVJm1sNJqkmafGBa1cuFFFwpYIoLsSNC7+ACH6BIi4EceVjY90IopPm
hmZSfIQiNuP/F4aZk9yZPAYO98ydyQihBeqzj/FXH52ZXwgpmoQaC981Ha7S83Vj2758mtr14JIAAAAAAAArlW+Z9f/asW3zTv1//wU/JQAAAAAAK5Z/
4bGo15l6hDDe18Ng3B2L8HijZTQwcGYgJcNmuNe39XVsFgDgOTrjR9y5Py0jZoTcDwDezv0AvKerzfrf7+4D2tJv+ukDAoC3+4Bd7tyflF1mF7kfAKj/
AXSWQJv1f8DdBxyUATNAHxAAvN0HNNy5f7s0TIPcDwDU/wA6i9Fm/R909wGHZNAM0gcEAG/3AUPu3D8sQ2aI3A8A1P8AOktQ+IShlw/Ua319XYAQB5vi
2r8EjjbFtXUONcW1YwiHm+L4kusFlpxAsOSIghZufSI6zn4CAAAAAGA5Qk7lHtXLPme6o2v7Xh0/1bX/Hh3X7hEQWXzdF2yJN4n6PQN26/ioPpYgdXxC
b3+vjm/q9o/rsX+HM1+9uD3/Mf3++7KFbLn406+hT2HIzlRP/6KNrymS+iBFuLbOqJrNV/LTpcYPsfDcdEFV/uQNxyqq/NuGk4WZSlWV2/hwtTssGHq1
I847OB9vsH97f+KMuqBbBRvNCypbUW1sOuxM3ebcveehzW97wtee33r2Zu7hB1POBYqqOPHrb9O6rdpUyqZUzh5Ww9mJ9JSdzqUvWfmclbGTdiIxOJQc
GRpMjSRGhu10OtFnnVWqPDa6v2Jljlszpfz5zMCAnUz1J5yHnUlaJ/usUraorIw1kT9l9VmThbwqVX+6gm2dvKw/9HhZFadnVe53u6Koqtk2v2B4crpU
yTt7olQdz5dy6nzT6wAAAACwwnFmEzgbDAAAAAD+G5F/NP7faH9OuMf/1wv3+P+QYPx/2eP/CxjaZ2gfAAAAwP8s+peu/w81nuf6fwAAAAAA/rkY4/8d
O/7f2G+M//+F8f/V5AYAAAAA3hJ3yqKAru1rdgr3/f/6dPxBN9/gjtcE3XHTWP3CPaJGZNSMco8oAPD2v4LEFnO/4eR+OyFjZozkDwDeTv7xluRvy7gZ
J/kDgLeTf3dL8k/KbrOb5A8A3k7+AACgUzyZf3f/8+27X29dv/ntys5Nu86lLj4qXp033rzceGeL3HDjBybAUX4g4AAA
`,
    'base64',
  ),
)

/** Returns a copy in which one bit differs. */
export const altered = (bytes: Uint8Array, at: number): Buffer => {
  const copy = Buffer.from(bytes)
  copy[at]! ^= 1
  return copy
}
