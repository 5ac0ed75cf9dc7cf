// Derives the pattern that an exercise's runs use, by adding its claims and by replacing roles with a program.

import { withDefaultCaptions } from '../pattern-api/defaultCaptions.ts'
import type { Pattern } from '../pattern-api/definePattern.ts'
import { withNodeNames } from '../pattern-api/nodeMentions.ts'
import type { Role } from '../pattern-api/role.ts'
import type { Claim } from '../sim/claim.ts'
import type { Program } from '../sim/model.ts'
import { explainProgram } from './accounts/programAccount.ts'
import type { ProgramViolation } from './accounts/tellEvent.ts'
import { type Contract, type Display, programRoles } from './contract.ts'
import type { ExerciseSetup } from './exercise.ts'
import { invariantClaim, invariantFailure } from './invariantClaim.ts'

/** Without a `program`, the built-in role plays, and is judged by the same claims. */
export function applyExercise(original: Pattern, exercise: ExerciseSetup, program?: Program): Pattern {
  const pattern = exercise.adaptPattern?.(original, program !== undefined) ?? original
  const { contract } = exercise
  const roles = programRoles(contract)
  const ownClaims = program?.invariant ? [invariantClaim({ roles, holds: program.invariant })] : []
  const claims = [...claimsOf(pattern, exercise), ...ownClaims].map((claim) => adaptClaim(claim, exercise))
  const replaced = program ? roles.map((id) => [id, programRole(pattern.roles[id] as Role, contract, program)]) : []
  return withNodeNames<Pattern>({
    ...pattern,
    claims,
    roles: { ...pattern.roles, ...Object.fromEntries(replaced) },
    // A learner knows the messages by the types in the contract, so sentences quote those.
    messages: Object.fromEntries(
      Object.entries(pattern.messages).map(([type, { title, tone }]) => [type, { title, tone }]),
    ),
    captions: (settings, variant) =>
      withDefaultCaptions(exercise.captions?.(settings, variant), {
        claims,
        nodes: pattern.topology(settings, variant, 1).nodes,
      }),
    // A situation plays the built-in role, and there is none for a protocol that the learner invents.
    ...(contract.isOpen && { situations: [] }),
  })
}

function claimsOf(pattern: Pattern, { claims }: ExerciseSetup): readonly Claim[] {
  const inherited = pattern.claims.filter(({ id }) => !claims.some((claim) => claim.id === id))
  // The pattern's situations run the built-in role, so none of them is a counterexample to an exercise's claim.
  return [...claims.map((claim) => ({ ...claim, counterexample: '' })), ...inherited]
}

function adaptClaim(claim: Claim, { contract, failures, claimGroups }: ExerciseSetup): Claim {
  const failure = claim.invariant ? invariantFailure : failures?.[claim.id]
  const group = claimGroups?.find(({ claims }) => claims.includes(claim.id))?.title
  return {
    ...claim,
    ...(group && { group }),
    explain: (violation) => explainProgram(violation as ProgramViolation, claim, contract, failure),
  }
}

/** Keeps the way in which the role is displayed, and drops whatever describes the built-in machine. */
function programRole(builtIn: Role, { receives }: Contract, program: Program): Role {
  const { instances: _, answersErrors: __, work: ___, actions = {}, ...presentation } = builtIn
  return {
    ...presentation,
    machine: program,
    // A program may use both, whatever the built-in machine does.
    usesDisk: true,
    clock: 'timeOfDay',
    actions: Object.fromEntries(Object.entries(actions).filter(([type]) => Object.hasOwn(receives, type))),
    show: ({ display }: { readonly display: Display }) => display.fields,
  }
}
