/** A warning or note. It is a plain string unless code needs one of the facts in `MessageParts`. */
export type Message = string | MessageParts

export interface MessageParts {
  /** The members that it is about. The log and the summary merge messages that differ only in this. */
  readonly subject?: string | undefined
  readonly text: string
  /** The flags that it advises to set; absent if it does not advise setting `etcd-args`. */
  readonly advisedFlags?: readonly string[] | undefined
}

export const partsOf = (message: Message): MessageParts =>
  typeof message === 'string' ? { text: message } : message

export const ofMember = (member: string, message: Message): Message => ({
  ...partsOf(message),
  subject: member,
})

/** Returns "SUBJECT: TEXT", or only the text if there is no subject. */
export const renderMessage = (message: Message): string => {
  const { subject, text } = partsOf(message)
  return subject === undefined ? text : `${subject}: ${text}`
}
