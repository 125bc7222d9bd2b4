#include "app/litigation/suit/suit_content_encryption.h"

#include <stdlib.h>
#include <string.h>

#include "app/litigation/suit/rebuild_suit_from_filing.h"
#include "app/record/loan_text_encryption.h"
#include "base/wiped_buf.h"

static enum gz_err append_serialised_json(const json_t *value, struct buf *out)
{
    char *text = json_dumps(value, JSON_INDENT(1));
    if (text == NULL) return GZ_MEMORY;
    const enum gz_err e = buf_add_str(out, text);
    explicit_bzero(text, strlen(text));
    free(text);
    return e;
}

enum gz_err suit_content_encrypt(const struct bank *bank, struct db *db,
                                 const struct suit_stored_content *t, struct suit *s)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    TRY(append_serialised_json(t->suit, &text));
    TRY(buf_add_byte(&text, 0));
    if (t->screening_results != NULL) TRY(append_serialised_json(t->screening_results, &text));
    TRY(buf_add_byte(&text, 0));
    TRY(buf_addf(&text, "%llu", (unsigned long long)t->last_record_seq));
    TRY(buf_add_byte(&text, 0));
    if (t->calculation != NULL) TRY(append_serialised_json(t->calculation, &text));
    if (t->edits != NULL) {
        TRY(buf_add_byte(&text, 0));
        TRY(append_serialised_json(t->edits, &text));
    }
    s->encrypted_draft.n = 0;
    TRY(loan_text_encrypt(bank, db, s->matter_id, bytes_str(s->reference), buf_bytes(&text),
                          &s->encrypted_draft));
    s->content_hash = hash_of(SUITE_GM, buf_bytes(&text));
    return GZ_OK;
}

enum gz_err suit_content_decrypt_all_parts(const struct bank *bank, struct db *db,
                                           const struct suit *s, struct buf *all)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    TRY(loan_text_decrypt(bank, db, s->matter_id, bytes_str(s->reference),
                          buf_bytes(&s->encrypted_draft), &text));
    if (!hash_eq(hash_of(SUITE_GM, buf_bytes(&text)), s->content_hash)) return GZ_CORRUPT;
    buf_fini(all);
    *all = text;
    text = (struct buf){0};
    return GZ_OK;
}

struct bytes suit_content_get_part(struct bytes all_parts, enum suit_content_part part)
{
    struct bytes rest = all_parts;
    for (enum suit_content_part before = SUIT_PART_SUIT; before < part; before++) {
        const size_t end = bytes_find(rest, 0);
        rest = bytes_slice(rest, end + (end < rest.n), rest.n);
    }
    return bytes_slice(rest, 0, bytes_find(rest, 0));
}

enum gz_err suit_content_decrypt_suit_json(const struct bank *bank, struct db *db,
                                           const struct suit *s, struct buf *text)
{
    DEFER(wiped_buf_fini) struct buf all = {0};
    TRY(suit_content_decrypt_all_parts(bank, db, s, &all));
    return buf_add(text, suit_content_get_part(buf_bytes(&all), SUIT_PART_SUIT));
}

void suit_copy_summary_fields(json_t *to, const json_t *suit)
{
    const json_t *first = json_array_get(json_object_get(suit, "defendants"), 0);
    json_t       *name = json_object_get(first, "name");
    if (name == NULL) name = json_object_get(json_object_get(first, "operator"), "name");
    json_t *const values[] = {json_object_get(json_object_get(suit, "contract"), "no"), name,
                              json_object_get(json_object_get(suit, "result"), "total"),
                              json_object_get(suit, "court")};
    static const char *const members[] = {"contract_no", "borrower", "total", "court"};
    for (size_t i = 0; i < COUNT_OF(members); i++)
        if (values[i] != NULL) json_object_set(to, members[i], values[i]);
    if (suit_is_rebuilt_from_filing(suit)) json_object_set_new(to, "taken_over", json_true());
}
