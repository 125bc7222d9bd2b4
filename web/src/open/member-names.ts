import { shallowRef } from 'vue'

/** The full names that the court has published for the members of the chain. */
export const memberNames = shallowRef(new Map<string, string>())
export const memberDisplayName = (organisation: string): string =>
  memberNames.value.get(organisation) ?? organisation
