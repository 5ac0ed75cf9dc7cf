// The messages between devices, backends and the pricing service. `answer` numbers the requests of one screen, from 1.

export type ScreenRequest = {
  readonly type: 'request'
  readonly call: number
  readonly answer: number
  readonly app: string
}

export type ScreenReply = { readonly call: number; readonly answer: number } & (
  | { readonly type: 'response'; readonly fields: number; readonly bytes: number; readonly price: number | null }
  | { readonly type: 'error'; readonly missing?: 'price' }
)

export type PriceRequest = { readonly type: 'price'; readonly call: number }

export type PriceReply =
  | { readonly type: 'priced'; readonly call: number; readonly price: number }
  | { readonly type: 'unpriced'; readonly call: number }
