// `npm run curves` records the points of every curve.
import { writeFileSync } from 'node:fs'
import { pointsFileOf } from './curve.ts'
import { curves } from './curves.ts'
import { measurePoint } from './measurePoint.ts'

for (const [id, curve] of Object.entries(curves)) {
  const lines: string[] = []
  for (const value of curve.x.values) lines.push(JSON.stringify(await measurePoint(curve, value)))
  writeFileSync(pointsFileOf(id), `[\n${lines.join(',\n')}\n]\n`)
  console.log(`Recorded ${lines.length} points of ${id}.`)
}
