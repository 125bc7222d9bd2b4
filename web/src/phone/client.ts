import type { paths } from '../api/phone'
import { createApiClient } from '../common/client'

/** The API client of the phone UI. */
export const phone = createApiClient<paths>()
