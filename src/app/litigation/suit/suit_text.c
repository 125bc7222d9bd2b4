#include "app/litigation/suit/suit_text.h"

#include <stdlib.h>
#include <string.h>

#include "app/litigation/suit/taken_suit.h"
#include "app/record/loan_text.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "host/json_ref.h"

/* In this order, with a zero byte between: JSON text has none. Older drafts end earlier. */
enum text_part { PART_SUIT, PART_DECIDED, PART_SEEN, PART_COUNTED, PART_MENDED };

static enum gz_err add_json(const json_t *value, struct buf *out)
{
    char *text = json_dumps(value, JSON_INDENT(1));
    if (text == NULL) return GZ_MEMORY;
    const enum gz_err e = buf_add_str(out, text);
    explicit_bzero(text, strlen(text));
    free(text);
    return e;
}

enum gz_err suit_text_seal(const struct bank *bank, struct db *db, const struct suit_text *t,
                           struct suit *s)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    TRY(add_json(t->suit, &text));
    TRY(buf_add_byte(&text, 0));
    if (t->decided != NULL) TRY(add_json(t->decided, &text));
    TRY(buf_add_byte(&text, 0));
    TRY(buf_addf(&text, "%llu", (unsigned long long)t->seen_seq));
    TRY(buf_add_byte(&text, 0));
    if (t->counted != NULL) TRY(add_json(t->counted, &text));
    if (t->mended != NULL) {
        TRY(buf_add_byte(&text, 0));
        TRY(add_json(t->mended, &text));
    }
    s->sealed.n = 0;
    TRY(loan_text_seal(bank, db, s->matter_id, bytes_str(s->reference), buf_bytes(&text),
                       &s->sealed));
    s->content = hash_of(SUITE_GM, buf_bytes(&text));
    return GZ_OK;
}

static enum gz_err open_all(const struct bank *bank, struct db *db, const struct suit *s,
                            struct buf *text)
{
    TRY(loan_text_open(bank, db, s->matter_id, bytes_str(s->reference), buf_bytes(&s->sealed),
                       text));
    return hash_eq(hash_of(SUITE_GM, buf_bytes(text)), s->content) ? GZ_OK : GZ_CORRUPT;
}

/* Empty: the text has no such part. */
static struct bytes part_of_text(const struct buf *all, enum text_part part)
{
    struct bytes rest = buf_bytes(all);
    for (enum text_part before = PART_SUIT; before < part; before++) {
        const size_t end = bytes_find(rest, 0);
        rest = bytes_slice(rest, end + (end < rest.n), rest.n);
    }
    return bytes_slice(rest, 0, bytes_find(rest, 0));
}

enum gz_err suit_text_open(const struct bank *bank, struct db *db, const struct suit *s,
                           struct buf *text)
{
    DEFER(wiped_buf_fini) struct buf all = {0};
    TRY(open_all(bank, db, s, &all));
    return buf_add(text, part_of_text(&all, PART_SUIT));
}

enum gz_err suit_decided_open(const struct bank *bank, struct db *db, const struct suit *s,
                              struct suit_findings *out)
{
    DEFER(wiped_buf_fini) struct buf all = {0};
    TRY(open_all(bank, db, s, &all));
    const struct bytes part = part_of_text(&all, PART_DECIDED);
    DEFER(json_unref)
    json_t *rows = part.n == 0 ? json_array() : json_loadb((const char *)part.p, part.n, 0, NULL);
    if (out->list == NULL) out->list = json_array();
    return rows == NULL ? GZ_CORRUPT : suit_findings_add_kept(out, rows);
}

enum gz_err suit_seen_open(const struct bank *bank, struct db *db, const struct suit *s,
                           uint64_t *seen_seq)
{
    DEFER(wiped_buf_fini) struct buf all = {0};
    TRY(open_all(bank, db, s, &all));
    const struct bytes part = part_of_text(&all, PART_SEEN);
    *seen_seq = 0;
    return part.n == 0 || text_to_u64(part, INT64_MAX, seen_seq) == GZ_OK ? GZ_OK : GZ_CORRUPT;
}

/* *out NULL: the text has no such part. */
static enum gz_err open_part(const struct bank *bank, struct db *db, const struct suit *s,
                             enum text_part which, json_t **out)
{
    DEFER(wiped_buf_fini) struct buf all = {0};
    TRY(open_all(bank, db, s, &all));
    const struct bytes part = part_of_text(&all, which);
    *out = part.n == 0 ? NULL : json_loadb((const char *)part.p, part.n, 0, NULL);
    return part.n > 0 && *out == NULL ? GZ_CORRUPT : GZ_OK;
}

enum gz_err suit_counted_open(const struct bank *bank, struct db *db, const struct suit *s,
                              json_t **counted)
{
    return open_part(bank, db, s, PART_COUNTED, counted);
}

enum gz_err suit_mended_open(const struct bank *bank, struct db *db, const struct suit *s,
                             json_t **mended)
{
    return open_part(bank, db, s, PART_MENDED, mended);
}

enum gz_err suit_differences_open(const struct bank *bank, struct db *db, const struct suit *s,
                                  json_t **rows)
{
    DEFER(json_unref) json_t *mended = NULL;
    TRY(suit_mended_open(bank, db, s, &mended));
    *rows = mended == NULL ? json_array() : json_incref(json_object_get(mended, "rows"));
    return *rows == NULL ? GZ_CORRUPT : GZ_OK;
}

void suit_set_summary(json_t *to, const json_t *suit)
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
    if (suit_is_taken_over(suit)) json_object_set_new(to, "taken_over", json_true());
}
