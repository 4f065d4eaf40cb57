/** sudo can record what goes into and out of a command, and so the secrets that pass through it. */

export type RecordedStreams = readonly ('input' | 'output')[]

/**
 * Shell code that sets `recorded` to " input", " output", both or nothing. sudo inserts its own pipe for each
 * stream that it records, and passes on the others unchanged (sudo, src/exec_nopty.c, interpose_pipes).
 * Unlike reading sudoers, comparing the descriptors also covers tags, rules from LDAP, plugins and log
 * servers. Only `timeout` and sudo's monitor stand between this shell and the first sudo.
 */
export const FIND_RECORDED = `recorded=; sudo=; up=$$
for _ in 1 2 3 4; do
  { read -r pid name _ up _ <"/proc/$up/stat"; } 2>/dev/null || break
  if [ "$name" = "(sudo)" ]; then sudo=$pid; elif [ "$sudo" ]; then break; fi
done
for stream in 0:input 1:output; do
  fd=fd/\${stream%:*}
  if [ "$sudo" ] && [ -e "/proc/$sudo/$fd" ] && ! [ "/proc/$sudo/$fd" -ef "/proc/$$/$fd" ]; then
    recorded="$recorded \${stream#*:}"
  fi
done
`

export const parseRecordedStreams = (words: readonly string[]): RecordedStreams =>
  (['input', 'output'] as const).filter((stream) => words.includes(stream))

const EXPOSED_SECRETS: Readonly<Record<RecordedStreams[number], string>> = {
  input: "the members' private keys, passwords of etcd's users and the snapshot of a restore",
  output: 'the snapshots and keys that this machine reads',
}

export const sudoLogWarning = (
  members: readonly string[],
  user: string,
  recorded: RecordedStreams,
  hasPassword: boolean,
): string =>
  `${members.join(', ')}: sudo records the ${recorded.join(' and ')} of commands, so its log gets, unencrypted, ` +
  `${recorded.map((stream) => EXPOSED_SECRETS[stream]).join(', and ')}; to prevent that, make ` +
  `"${user} ALL=(root) ${hasPassword ? '' : 'NOPASSWD:'}NOLOG_INPUT:NOLOG_OUTPUT: ALL" the last rule for ${user} in sudoers there, ` +
  'which still logs each command (docs/least-privilege.md)'
