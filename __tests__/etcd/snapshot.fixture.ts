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

/** Returns a copy in which one bit differs. */
export const altered = (bytes: Uint8Array, at: number): Buffer => {
  const copy = Buffer.from(bytes)
  copy[at]! ^= 1
  return copy
}
