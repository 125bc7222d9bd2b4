#include "litigation/json_calculation_in_growing_arena.h"

enum {
    MEMORY_FIRST = 64 * 1024,
    MEMORY_A_BYTE = 16 /* arena bytes per input byte, for the first attempt */
};

enum gz_err json_calculation_run_in_arena(json_calculation_fn *calculate, struct bytes input_json,
                                          struct buf *memory, struct json_input_errors *errors,
                                          void *out)
{
    for (size_t size = MEMORY_FIRST + MEMORY_A_BYTE * input_json.n;; size = 2 * memory->cap) {
        /* Free a buffer that is too small before enlarging it, so that its old content is not
         * copied. */
        if (memory->cap < size) buf_fini(memory);
        TRY(buf_reserve(memory, size));
        struct arena arena = {memory->p, 0, memory->cap};
        *errors = (struct json_input_errors){.arena = &arena};
        const enum gz_err e = calculate(input_json, errors, out);
        errors->arena = NULL;
        if (e != GZ_MEMORY) return e;
    }
}
