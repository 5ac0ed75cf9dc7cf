// A service does its own work, runs the steps of the request's route, and responds.
import type { Service } from '../design.ts'
import type { Behaviour } from './program.ts'
import { respond, serverHandlers } from './server.ts'
import { runSteps, type StepData, startSteps } from './steps.ts'

export const service: Behaviour<Service, StepData> = {
  start: (_component, _input, design) => startSteps(design),
  on: serverHandlers((turn, job) => {
    const { routes } = turn.state.component
    const { route } = job.message
    // A route may be called `constructor`, which every object inherits.
    const steps = Object.hasOwn(routes, route) ? routes[route] : undefined
    runSteps(turn, job, steps ?? [], (later, result) => respond(later, job, result))
  }),
}
