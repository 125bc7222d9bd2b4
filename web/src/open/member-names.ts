import { shallowRef } from 'vue'

/** The full names that the court has published for the members of the chain. */
export const memberNames = shallowRef(new Map<string, string>())
export const memberDisplayName = (organisation: string): string =>
  memberNames.value.get(organisation) ?? organisation
/** The full name of the bank that serves these pages, while it signs its log alone. */
export const selfSigner = shallowRef('')
