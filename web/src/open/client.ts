import createClient from 'openapi-fetch'
import { ref } from 'vue'
import type { paths } from '../api/open'
import { memberNames } from './names'

export const open = createClient<paths>({ baseUrl: location.origin })

/** Who provides these pages; empty while it is not known. */
export const house = ref('')
void open
  .GET('/open/api/house')
  .then(({ data }) => {
    house.value = data?.name ?? ''
    memberNames.value = new Map(Object.entries(data?.member_names ?? {}))
  })
  .catch(() => {})
