// A pattern's text mentions a node by writing `@` before its id, as if the id were a first name. Users read the node's
// name with the grammar that it needs: « @coordinator écrit à @s2 » becomes « Le coordinateur écrit au serveur 2 ».
// `@[s2]` gives the bare label instead.
import { capitalize, joinWithAnd, startSentence, withA, withDe, withQue } from './grammar.ts'
import type { Language, LocalizedText } from './localizedText.ts'
import { type NamedNodes, nodeNamer, sentenceNamer } from './nodeNames.ts'

/** The French words that merge with a name, in each of their spellings, and how to put them before one. */
const LINKING_WORDS: Readonly<Record<string, (name: string) => string>> = {
  'de ': withDe,
  'du ': withDe,
  'd’': withDe,
  'à ': withA,
  'au ': withA,
  'que ': withQue,
  'qu’': withQue,
}

const WORD_START = '(?<![\\p{L}\\d])'
const ID = '([a-z]\\w*(?:-\\w+)*)'
/** Captures a linking word, if any, and the id. An article before the mention is dropped: the name has the right one. */
const NAME_MENTION = `${WORD_START}(${Object.keys(LINKING_WORDS).join('|')})?(?:the |le |la |l’)?@${ID}`
const LABEL_MENTION = `@\\[${ID}\\]`
/** Both are replaced in one pass, because a name that a user typed can look like a mention. */
const MENTION = new RegExp(`${NAME_MENTION}|${LABEL_MENTION}`, 'giu')
/** Matches the text before a sentence: nothing, or another sentence. */
const BEFORE_SENTENCE = /(?:^|[.?!]\s)$/

/** Returns the text that mentions the node with this id. */
export function mention(id: string): string {
  return `@${id}`
}

/** Returns the text that stands for the node's label, without an article. */
export function mentionLabel(id: string): string {
  return `@[${id}]`
}

/** Mentions several nodes: "@a, @b and @c". French repeats "de" and "à" before each name, so pass them here. */
export function mentionAll(ids: readonly string[], frenchPreposition?: 'de' | 'à'): LocalizedText {
  const mentions = ids.map(mention)
  const french = frenchPreposition ? mentions.map((node) => `${frenchPreposition} ${node}`) : mentions
  return { en: joinWithAnd(mentions, 'en'), fr: joinWithAnd(french, 'fr') }
}

/** Returns the ids of the nodes that a text mentions. */
export function findMentions({ en }: LocalizedText): string[] {
  return [...en.matchAll(MENTION)].flatMap(([, , id, labelId]) => id ?? labelId ?? [])
}

function hasMentions({ en, fr }: LocalizedText): boolean {
  return en.includes('@') || fr.includes('@')
}

/** Replaces each mention with the node's name, or with its id if it has none. */
export function resolveMentions(text: LocalizedText, topology: NamedNodes): LocalizedText {
  if (!hasMentions(text)) return text
  return { en: resolveIn(text.en, topology, 'en'), fr: resolveIn(text.fr, topology, 'fr') }
}

function resolveIn(text: string, topology: NamedNodes, lang: Language): string {
  const labelOf = nodeNamer(topology, lang)
  const nameOf = sentenceNamer(topology, lang)
  const resolve = (
    _: string,
    linkingWord: string | undefined,
    id: string,
    labelId: string | undefined,
    offset: number,
  ): string => {
    if (labelId !== undefined) return labelOf(labelId)
    const startsSentence = BEFORE_SENTENCE.test(text.slice(0, offset))
    const link = linkingWord && LINKING_WORDS[linkingWord.toLowerCase()]
    if (link) return startsSentence ? capitalize(link(nameOf(id))) : link(nameOf(id))
    return startsSentence ? startSentence(nameOf(id)) : nameOf(id)
  }
  return text.replace(MENTION, resolve)
}

/** The nodes are only computed if a text mentions one. */
type GetNodes = () => NamedNodes['nodes']

/** Resolves every `LocalizedText` inside `value`. Parts without mentions keep their identity. */
export function resolveDeep<T>(value: T, getNodes: GetNodes): T {
  if (typeof value !== 'object' || value === null) return value
  if (isLocalizedText(value)) return hasMentions(value) ? (resolveMentions(value, { nodes: getNodes() }) as T) : value
  const changes = Object.entries(value).flatMap(([key, part]) => {
    const resolved = resolveDeep(part, getNodes)
    return Object.is(resolved, part) ? [] : [[key, resolved]]
  })
  if (changes.length === 0) return value
  return Object.assign(Array.isArray(value) ? [...value] : { ...value }, Object.fromEntries(changes))
}

function isLocalizedText(value: object): value is LocalizedText {
  return 'en' in value && typeof value.en === 'string' && 'fr' in value && typeof value.fr === 'string'
}
