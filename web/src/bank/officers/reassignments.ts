import { ref } from 'vue'

/**
 * Counts how often suits were reassigned in this browser tab. The officer filter watches the count
 * and reloads its list of officers.
 */
export const reassignmentCount = ref(0)
