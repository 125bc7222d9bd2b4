import { computed } from 'vue'
import { session } from '../common/session'

/** Asks the customer to tell the bank, by its hotline if that is known. */
export const tellBankText = computed(() =>
  session.value?.hotline ? `拨 ${session.value.hotline} 告诉银行` : '告诉银行',
)
