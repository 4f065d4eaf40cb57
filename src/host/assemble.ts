/** A shell file without its comments: runs of whole lines, and the files that it includes between them. */
export type ShellFile = readonly (string | { readonly include: string })[]

/** Resolves the includes of a script and returns its text. Each file is included only once. */
export const assembleScript = (script: ShellFile, readInclude: (path: string) => ShellFile): string => {
  const included = new Set<string>()
  const expand = (piece: ShellFile[number]): string => {
    if (typeof piece === 'string') return piece
    if (included.has(piece.include)) return ''
    included.add(piece.include)
    return readInclude(piece.include).map(expand).join('')
  }
  return script.map(expand).join('')
}
