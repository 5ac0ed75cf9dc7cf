// Collaborative text editing with RGA: indexes shift under concurrent edits, but the identities of characters do not.
import { definePattern } from '../../pattern-api/definePattern.ts'
import { linkFactory, mesh } from '../../pattern-parts/topologies.ts'
import { properName } from '../../text/nodeNames.ts'
import { claims } from './claims/claims.ts'
import { describeChange, describeRecord } from './claims/wording.ts'
import { captions } from './content/captions.ts'
import { card } from './content/card.ts'
import { challenges } from './content/challenges.ts'
import { operations, requestButton, workload } from './content/operations.ts'
import { remedies } from './content/remedies.ts'
import { roles } from './content/roles.ts'
import { situations } from './content/situations.ts'
import { statusRules } from './content/status.ts'
import { sameText } from './content/walkthroughs/sameText.ts'
import { parameters } from './parameters.ts'
import { charts } from './picture/charts.ts'
import { EDITORS } from './protocol/trace.ts'

/** Their initials are the letters of the ids. */
const NAMES = ['Ann', 'Ben', 'Cleo']

export default definePattern({
  card,
  roles,
  parameters,
  operations,
  requestButton,
  workload,
  claims,
  remedies,
  acknowledgesWrite: () => true,
  impact: statusRules,
  describeRecord,
  describeChange,
  captions,
  charts,
  situations,
  challenges,
  walkthroughs: [sameText],
  variants: [
    {
      id: 'rga',
      title: { en: 'RGA', fr: 'RGA' },
      summary: {
        en: 'Each character has a permanent id, and an edit names the character that it follows or deletes.',
        fr: 'Chaque caractère a un identifiant permanent, et une modification désigne le caractère qu’elle suit ou qu’elle supprime.',
      },
    },
    {
      id: 'byIndex',
      title: { en: 'By index', fr: 'Par indice' },
      summary: {
        en: 'An edit gives a position in its author’s text, and the others apply it at that same position.',
        fr: 'Une modification indique une position dans le texte de son auteur, et les autres l’appliquent à cette même position.',
      },
    },
  ],
  topology: (settings) => ({
    nodes: EDITORS.map((id, index) => ({ id, role: 'editor', name: properName(NAMES[index] ?? id) })),
    links: mesh(EDITORS, linkFactory(settings)),
    arrangement: 'circle',
  }),
  untilMs: 20_000,
  speed: 0.5,
})
