#include "litigation/filing_validation_errors.h"

static void append_error_to_list(struct filing_validation_errors *d,
                                 struct filing_validation_error  *defect)
{
    if (d->last == NULL) d->first = defect;
    else d->last->next = defect;
    d->last = defect;
    d->n++;
    d->blocking_receipt_n += defect->blocks_receipt;
}

enum gz_err filing_errors_add(struct filing_validation_errors *d, const struct json_location *at,
                              const char *code, const char *detail,
                              enum filing_error_severity severity)
{
    DEFER(buf_fini) struct buf      pointer = {0};
    struct filing_validation_error *new = arena_alloc(d->arena, sizeof *new);
    if (new == NULL) return GZ_MEMORY;
    TRY(json_location_to_pointer(at, &pointer));
    uint8_t *p = arena_alloc(d->arena, pointer.n);
    if (p == NULL) return GZ_MEMORY;
    if (pointer.n > 0) memcpy(p, pointer.p, pointer.n);
    *new = (struct filing_validation_error){.pointer = {p, pointer.n},
                                            .code = code,
                                            .detail = detail,
                                            .blocks_receipt = severity == BLOCKS_RECEIPT};
    append_error_to_list(d, new);
    return GZ_OK;
}

void filing_errors_filter(struct filing_validation_errors *d,
                          bool (*should_keep)(const struct filing_validation_error *))
{
    struct filing_validation_error *next = d->first;
    *d = (struct filing_validation_errors){.arena = d->arena};
    while (next != NULL) {
        struct filing_validation_error *one = next;
        next = one->next;
        one->next = NULL;
        if (should_keep(one)) append_error_to_list(d, one);
    }
}
