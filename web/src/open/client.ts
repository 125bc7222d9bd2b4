import createClient from 'openapi-fetch'
import { ref } from 'vue'
import type { paths } from '../api/open'
import { memberNames, selfSigner } from './member-names'

export const open = createClient<paths>({ baseUrl: location.origin })

/** The name of the organisation that serves these pages. Empty until it has loaded. */
export const hostOrganisationName = ref('')
void open
  .GET('/open/api/house')
  .then(({ data }) => {
    selfSigner.value = data?.self_signer ?? ''
    hostOrganisationName.value = data?.self_signer ?? data?.name ?? ''
    memberNames.value = new Map(Object.entries(data?.member_names ?? {}))
  })
  .catch(() => {})
