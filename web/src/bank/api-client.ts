import type { paths } from '../api/bank'
import { createApiClient } from '../common/client'

/** The API client of the bank's staff UI. */
export const bank = createApiClient<paths>()
