// The places where a pattern must be listed. They match the starter's family, story and variant.
import type { Names } from './names.ts'

export interface Listing {
  readonly path: string
  /** Matches the text that the addition follows. */
  readonly after: RegExp
  readonly addition: string
}

/** A lesson up to its last heading, which introduces the references. */
const LESSON_BODY = /^[\s\S]*\n(?=## )/

export function listingsFor({ id, title, camelCase }: Names): readonly Listing[] {
  // The suffix keeps an id such as `switch` from becoming a reserved word.
  const card = `${camelCase}Card`
  return [
    {
      path: 'src/patterns/registry.ts',
      after: /^export const registry\b[\s\S]*?\n(?=\])/m,
      addition: `  { id: '${id}', load: () => import('./${id}/pattern.ts') },\n`,
    },
    {
      path: 'src/patterns/catalogue.ts',
      after: /^import \{ card as .*\n/m,
      addition: `import { card as ${card} } from './${id}/content/card.ts'\n`,
    },
    {
      path: 'src/patterns/catalogue.ts',
      after: /^export const catalogue\b[\s\S]*?\n(?=\])/m,
      addition: `  ${card},\n`,
    },
    {
      path: 'src/app/learn/course/plans.ts',
      after: /id: 'data',[\s\S]*?\n(?= +activity\()/,
      addition: `      story('${id}/introduction', 1, 'How can a store lose a write?', 'Comment une écriture peut-elle se perdre\u202f?'),\n`,
    },
    {
      path: 'src/app/learn/course/chapters/textbooks.ts',
      after: /'Storage and Retrieval',\s+'[^']*/,
      addition: ` ${id}`,
    },
    {
      path: 'src/patterns/write-ahead-log/content/lesson.en.md',
      after: LESSON_BODY,
      addition: `See also [${title}](#/${id}).\n\n`,
    },
    {
      path: 'src/patterns/write-ahead-log/content/lesson.fr.md',
      after: LESSON_BODY,
      addition: `Voir aussi [${title}](#/${id}).\n\n`,
    },
    { path: 'README.md', after: /^\| Data \|.*(?= \|$)/m, addition: `, ${title}` },
    {
      path: 'docs/patterns.md',
      after: /^## Data\n\n(\|.*\n)+/m,
      addition: `| \`${id}\` | basic | Crash and restart the store just after a write. Does it keep the value? |\n`,
    },
  ]
}

export function draftListingFor(id: string): Listing {
  return {
    path: 'src/drafts/drafts.ts',
    after: /^const LOADERS\b.* = \{/m,
    addition: `\n  '${id}': () => import('./${id}/pattern.ts'),`,
  }
}
