// How sentences name the fields of an order.
import type { LocalizedText } from '../../../text/localizedText.ts'

/** Fields that not every version has. */
export const OPTIONAL_FIELDS: Readonly<Record<string, { readonly one: LocalizedText; readonly none: LocalizedText }>> =
  {
    currency: { one: { en: 'a currency', fr: 'une devise' }, none: { en: 'no currency', fr: 'pas de devise' } },
    coupon: { one: { en: 'a coupon', fr: 'un coupon' }, none: { en: 'no coupon', fr: 'pas de coupon' } },
  }
