import type { paths } from '../api/court'
import { createApiClient } from '../common/client'

/** The API client of the courts' staff UI. */
export const court = createApiClient<paths>()
