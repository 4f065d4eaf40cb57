// The bundler puts the executors into files of their own, which neither a health check nor a deploy with
// nothing to change loads. The deploy loop calls this loader, so it cannot share a file with the loop's own.

export const loadExecutors = () => import(/* webpackChunkName: "executors" */ './executors.js')
