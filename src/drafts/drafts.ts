// The one list of drafts. The production build and the unit tests see it empty (see build/withoutDrafts.ts).
import type { Pattern } from '../pattern-api/definePattern.ts'
import { DefinitionError } from '../pattern-api/role.ts'

type Loader = () => Promise<{ readonly default: Pattern }>

/** By id. `npm run new-pattern -- ID --draft` adds a line. To remove a draft, delete that line and its folder. */
const LOADERS: Readonly<Record<string, Loader>> = {}

/** A draft that cannot be loaded has a mistake, which its author must see in place of an offer to try again. */
export const drafts: readonly { readonly id: string; readonly load: Loader }[] = Object.entries(LOADERS).map(
  ([id, load]) => ({
    id,
    load: () =>
      load().catch((cause: Error) => {
        throw new DefinitionError(`The draft in src/drafts/${id}/ cannot be loaded: ${cause.message}`, { cause })
      }),
  }),
)
