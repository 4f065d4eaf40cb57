import type { ClientRequest, IncomingHttpHeaders } from 'node:http'
import type { Readable } from 'node:stream'
import { createGunzip } from 'node:zlib'

/** Metrics of a large cluster have a few hundred kilobytes, and the JSON gateway's responses far less. */
const MAX_CHARACTERS = 4 * 1024 * 1024
/** The longest line that `stopAt` needs to match, in characters. */
const MAX_LINE_LENGTH = 1000

interface ReadOptions {
  readonly timeoutMs: number
  readonly timeoutMessage: string
  /** A pattern that ends the body as soon as it matches. */
  readonly stopAt?: RegExp | undefined
  /** Drains the rest of the body after `stopAt` has matched, so that the connection stays open. */
  readonly keepAlive?: boolean
}

interface TextResponse {
  readonly status: number
  readonly headers: IncomingHttpHeaders
  readonly body: string
}

/** Reads the response to a request that was just sent. Rejects if it fails, is late or is too large. */
export const readResponse = (
  request: ClientRequest,
  { timeoutMs, timeoutMessage, stopAt, keepAlive = false }: ReadOptions,
): Promise<TextResponse> =>
  new Promise((resolve, reject) => {
    const timer = setTimeout(() => {
      reject(new Error(timeoutMessage))
      request.destroy()
    }, timeoutMs)
    request.once('close', () => clearTimeout(timer))
    request.on('error', reject)
    request.once('response', (response) => {
      const { statusCode: status = 0, headers } = response
      const body: Readable =
        headers['content-encoding'] === 'gzip' ? response.pipe(createGunzip()).on('error', reject) : response
      const chunks: string[] = []
      let characters = 0
      let line = ''
      const done = (): void => resolve({ status, headers, body: chunks.join('') })
      const read = (chunk: string): void => {
        chunks.push(chunk)
        // Only the new chunk is searched, together with the unfinished line before it.
        const unsearched = line + chunk
        line = unsearched.slice(Math.max(unsearched.lastIndexOf('\n'), 0)).slice(-MAX_LINE_LENGTH)
        if (!stopAt?.test(unsearched)) return
        done()
        body.off('data', read)
        if (keepAlive) body.resume()
        else request.destroy()
      }
      body.setEncoding('utf8').on('data', (chunk: string) => {
        characters += chunk.length
        if (characters <= MAX_CHARACTERS) return
        reject(new Error(`it answers with more than ${MAX_CHARACTERS} characters`))
        body.destroy()
        request.destroy()
      })
      body.on('data', read)
      body.once('end', done)
      response.on('error', reject)
    })
  })
