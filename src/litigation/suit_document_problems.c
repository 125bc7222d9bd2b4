#include "litigation/suit_document_problems.h"

static enum gz_err copy_text_to_arena(struct arena *arena, struct bytes text, struct bytes *out)
{
    uint8_t *p = arena_alloc(arena, text.n + 1);
    if (p == NULL) return GZ_MEMORY;
    if (text.n > 0) memcpy(p, text.p, text.n);
    *out = (struct bytes){p, text.n};
    return GZ_OK;
}

enum gz_err suit_problem_add(struct suit_document_problems *d, enum screening_finding_code rule,
                             struct bytes location, const struct bytes *arguments)
{
    DEFER(buf_fini) struct buf                 message = {0};
    const struct screening_finding_definition *r = screening_finding_definition_of(rule);
    struct suit_document_problem              *defect = arena_alloc(d->arena, sizeof *defect);
    if (defect == NULL) return GZ_MEMORY;
    *defect = (struct suit_document_problem){
        .rule = rule,
        .location = r->complaint_row[0] != '\0' ? bytes_str(r->complaint_row) : location};
    TRY(screening_finding_append_message(rule, arguments, &message));
    TRY(copy_text_to_arena(d->arena, buf_bytes(&message), &defect->message));
    if (rule == SCREENING_PAPER_MISSING)
        TRY(copy_text_to_arena(d->arena, arguments[0], &defect->missing_field_label));
    if (d->last == NULL) d->first = defect;
    else d->last->next = defect;
    d->last = defect;
    d->n++;
    d->blocking_n += r->level == SCREENING_STOP;
    return GZ_OK;
}

enum gz_err suit_problem_add_for_field(struct suit_document_problems *d,
                                       enum screening_finding_code    rule,
                                       struct bytes object_pointer, const char *field_name,
                                       const struct bytes *arguments)
{
    struct bytes place;
    TRY(suit_json_pointer_of_field(d->arena, object_pointer, bytes_str(field_name), &place));
    return suit_problem_add(d, rule, place, arguments);
}

enum gz_err suit_json_pointer_of_field(struct arena *arena, struct bytes object_pointer,
                                       struct bytes field_name, struct bytes *out)
{
    uint8_t *p = arena_alloc(arena, object_pointer.n + 1 + field_name.n);
    if (p == NULL) return GZ_MEMORY;
    if (object_pointer.n > 0) memcpy(p, object_pointer.p, object_pointer.n);
    p[object_pointer.n] = '/';
    if (field_name.n > 0) memcpy(p + object_pointer.n + 1, field_name.p, field_name.n);
    *out = (struct bytes){p, object_pointer.n + 1 + field_name.n};
    return GZ_OK;
}

enum gz_err suit_problems_format_as_lines(const struct suit_document_problems *d, struct buf *out)
{
    for (const struct suit_document_problem *f = d->first; f != NULL; f = f->next) {
        const struct screening_finding_definition *r = screening_finding_definition_of(f->rule);
        TRY(buf_add_all(out, screening_severity_label(r->level), "|", r->code, "|"));
        TRY(buf_add(out, f->location));
        TRY(buf_add_byte(out, '|'));
        TRY(buf_add(out, f->message));
        if (r->remedy_separator[0] != '\0') TRY(buf_add_all(out, r->remedy_separator, r->remedy));
        TRY(buf_add_byte(out, '\n'));
    }
    return GZ_OK;
}
