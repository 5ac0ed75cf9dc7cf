// Plugin that empties the list of drafts, so that none of their code is published, and no test of something else meets them.
import type { Plugin } from 'vite'

export function withoutDrafts(): Plugin {
  return {
    name: 'without-drafts',
    load: { filter: { id: /\/src\/drafts\/drafts\.ts$/ }, handler: () => 'export const drafts = []' },
  }
}
