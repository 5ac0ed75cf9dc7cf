// What every pattern is held to in its situations.
import { testSituations } from '../../../tests/patterns/situations.ts'
import pattern from './pattern.ts'

testSituations(pattern)
