// The replica as people read it. Its owner asks it directly, so it is client and server in one.
import type { Role } from '../role.ts'
import { machine, type Replica } from './replica.ts'

export const replica: Role = {
  title: { en: 'Replica', fr: 'Réplique' },
  machine,
  client: true,
  syncMs: 0,
  show: ({ data, held }: Replica) => ({ x: data.x?.value ?? null, y: data.y?.value ?? null, held: held.length }),
  states: {
    idle: { title: { en: 'ready', fr: 'prêt' }, tone: 'calm' },
    busy: { title: { en: 'busy', fr: 'occupé' }, tone: 'waiting' },
  },
  fields: {
    x: { en: 'Its copy of x', fr: 'Sa copie de x' },
    y: { en: 'Its copy of y', fr: 'Sa copie de y' },
    held: { en: 'Updates held back', fr: 'Mises à jour retenues' },
  },
  labels: [
    { field: 'x', title: { en: 'x', fr: 'x' } },
    { field: 'y', title: { en: 'y', fr: 'y' } },
  ],
  messages: {
    update: { title: { en: 'Here is a new write.', fr: 'Voici une nouvelle écriture.' }, tone: 'news' },
    sync: { title: { en: 'Here is all I have.', fr: 'Voici tout ce que j’ai.' }, tone: 'probe' },
    read: { title: { en: 'What are the values?', fr: 'Quelles sont les valeurs ?' }, tone: 'request' },
    snapshot: { title: { en: 'These are the values.', fr: 'Voici les valeurs.' }, tone: 'answer' },
    commit: { title: { en: 'Commit this write.', fr: 'Validez cette écriture.' }, tone: 'command' },
    committed: { title: { en: 'It is committed.', fr: 'C’est validé.' }, tone: 'vote' },
    aborted: { title: { en: 'What you read has changed.', fr: 'Ce que vous avez lu a changé.' }, tone: 'error' },
  },
}
