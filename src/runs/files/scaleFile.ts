// Scales down the design in a file that was refused for its traffic.
import { type Scaling, scaleDown } from '../../designer/scaling/scaleDown.ts'
import type { LocalizedText } from '../../text/localizedText.ts'
import { parseAnyFormat } from './readRunFile.ts'

/** Returns null unless the file has a design whose traffic is above the limit. */
export async function scaleFile(text: string): Promise<Scaling | { readonly why: LocalizedText } | null> {
  const draft = await parseAnyFormat(text)
  return 'why' in draft ? null : scaleDown(draft.design)
}
