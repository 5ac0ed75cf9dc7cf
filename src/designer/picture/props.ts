import type { SceneProps } from '../../drawing/kit.ts'
import type { ShownPlan } from '../control/shownPlan.ts'
import type { Activity } from './activity.ts'

/** One instant of a design's run. */
export interface Props extends SceneProps<Activity>, ShownPlan {}
