// Checks a contract against its pattern's messages at compile time, so that renaming one of their fields cannot leave
// learners' programs sending a field that nothing reads.
import type { TraceTypes } from '../sim/trace.ts'
import type { Contract } from './contract.ts'

type Entries = Readonly<Record<string, { readonly fields: object }>>

/** An action or an operation is no message, and `read` gives a message another shape. */
type Unchecked = { readonly isAction: true } | { readonly read: unknown }

type FieldsOf<Message, Type> = Message extends { readonly type: infer Types }
  ? Type extends Types
    ? keyof Message
    : never
  : never

/** Each "TYPE.FIELD" that the entries name and the pattern's messages lack, or "TYPE" if there is no such message. */
type Strangers<E extends Entries, Message extends TraceTypes['message']> = {
  [Type in keyof E & string]: E[Type] extends Unchecked
    ? never
    : Type extends Message['type']
      ? `${Type}.${Exclude<keyof E[Type]['fields'] & string, FieldsOf<Message, Type>>}`
      : Exclude<Type, 'invoke'>
}[keyof E & string]

/** While the compiler is still inferring `C`, it tries `Contract` itself, which has to pass. */
type Checked<C, Names> = Contract extends C
  ? unknown
  : [Names] extends [never]
    ? unknown
    : { readonly notInThePattern: Names }

/** Use it as `defineContract<PaxosTrace>()({ … })`. */
export function defineContract<T extends TraceTypes>() {
  return <C extends Contract>(
    contract: C & Checked<C, Strangers<C['sends'], T['message']> | Strangers<C['receives'], T['message']>>,
  ): C => contract
}
