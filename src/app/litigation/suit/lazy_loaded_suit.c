#include "app/litigation/suit/lazy_loaded_suit.h"

#include <stdlib.h>

#include "base/text.h"
#include "base/wiped_buf.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "store/litigation/newest_loan_record.h"

/* --- loading a suit's filings ----------------------------------------------------------------- */

const struct loaded_filing no_filing = {.kind = FILING_OF_OTHER, .status = COURT_STATUS_NONE};

void suit_filings_fini(struct suit_filings *f)
{
    POOL_EACH(one, *f) {
        filing_fini(&one->row);
        court_status_fini(&one->status);
    }
    free(f->all);
    *f = (struct suit_filings){0};
}

static enum gz_err append_filing_to_list(void *ctx, const struct filing *row)
{
    struct suit_filings  *list = ctx;
    struct loaded_filing *all = realloc(list->all, (list->n + 1) * sizeof *all);
    if (all == NULL) return GZ_MEMORY;
    list->all = all;
    struct loaded_filing *f = &all[list->n++];
    *f = (struct loaded_filing){*row, filing_kind_of(row), no_filing.status};
    f->row.sealed = f->row.status = f->row.receipt = (struct buf){0};
    TRY(buf_add(&f->row.sealed, buf_bytes(&row->sealed)));
    TRY(buf_add(&f->row.status, buf_bytes(&row->status)));
    return buf_add(&f->row.receipt, buf_bytes(&row->receipt));
}

enum gz_err suit_filings_load_without_statuses(struct db *db, int64_t suit_id,
                                               struct suit_filings *out)
{
    DEFER(suit_filings_fini) struct suit_filings list = {.suit_id = suit_id,
                                                         .first_instance = &no_filing};
    if (suit_id != 0) TRY(filing_list_of_suit(db, suit_id, append_filing_to_list, &list));
    POOL_EACH(f, list)
        if (f->kind == FILING_OF_SUIT) list.first_instance = f;
    *out = list;
    list = (struct suit_filings){0};
    return GZ_OK;
}

enum gz_err suit_filings_decode_statuses(struct suit_filings *f, unsigned kinds)
{
    POOL_EACH(one, *f)
        if ((kinds & ~f->decoded_kinds & 1u << one->kind) != 0)
            TRY(court_status_parse(buf_bytes(&one->row.status), NULL, &one->status));
    f->decoded_kinds |= kinds;
    return GZ_OK;
}

enum gz_err suit_filings_load(struct db *db, int64_t suit_id, struct suit_filings *out)
{
    DEFER(suit_filings_fini) struct suit_filings list = {0};
    TRY(suit_filings_load_without_statuses(db, suit_id, &list));
    TRY(suit_filings_decode_statuses(&list, ~0u));
    *out = list;
    list = (struct suit_filings){0};
    return GZ_OK;
}

/* --- caching a suit's filings ----------------------------------------------------------------- */

struct loaded_suit loaded_suit_init(const struct bank *bank, struct db *db, const struct suit *row)
{
    return (struct loaded_suit){.bank = bank, .db = db, .row = row};
}

void loaded_suit_fini(struct loaded_suit *s)
{
    suit_filings_fini(&s->filings);
    wiped_buf_fini(&s->plain);
    json_decref(s->json);
    *s = (struct loaded_suit){0};
}

bool loaded_suit_is_same_version(const struct loaded_suit *s, const struct suit *row)
{
    return s != NULL && s->row->id == row->id && hash_eq(s->row->content_hash, row->content_hash);
}

enum gz_err loaded_suit_get_filings_of_kinds(struct loaded_suit *s, unsigned filing_kind_mask,
                                             const struct suit_filings **out)
{
    if (s->filings.first_instance == NULL)
        TRY(suit_filings_load_without_statuses(s->db, s->row->id, &s->filings));
    *out = &s->filings;
    return suit_filings_decode_statuses(&s->filings, filing_kind_mask);
}

enum gz_err loaded_suit_get_filings(struct loaded_suit *s, const struct suit_filings **out)
{
    return loaded_suit_get_filings_of_kinds(s, ~0u, out);
}

void loaded_suit_clear_cached_filings(struct loaded_suit *s)
{
    suit_filings_fini(&s->filings);
}

/* --- reading the suit's decrypted content ----------------------------------------------------- */

static enum gz_err read_stored_suit_part(struct loaded_suit *s, enum suit_content_part part,
                                         struct bytes *out)
{
    if (s->plain.n == 0) TRY(suit_content_decrypt_all_parts(s->bank, s->db, s->row, &s->plain));
    *out = suit_content_get_part(buf_bytes(&s->plain), part);
    return GZ_OK;
}

/* Parses one part of the suit's stored content as JSON. *out is NULL if there is no such part. */
static enum gz_err parse_stored_suit_part(struct loaded_suit *s, enum suit_content_part part,
                                          json_t **out)
{
    struct bytes text;
    TRY(read_stored_suit_part(s, part, &text));
    *out = json_parse(text);
    return text.n > 0 && *out == NULL ? GZ_CORRUPT : GZ_OK;
}

enum gz_err loaded_suit_get_json_text(struct loaded_suit *s, struct bytes *out)
{
    return read_stored_suit_part(s, SUIT_PART_SUIT, out);
}

enum gz_err loaded_suit_get_json(struct loaded_suit *s, json_t **out)
{
    if (s->json == NULL) TRY(parse_stored_suit_part(s, SUIT_PART_SUIT, &s->json));
    *out = s->json;
    return s->json == NULL ? GZ_CORRUPT : GZ_OK;
}

enum gz_err loaded_suit_read_pre_filing_checks(struct loaded_suit *s, struct screening_results *out)
{
    DEFER(json_unref) json_t *rows = NULL;
    TRY(parse_stored_suit_part(s, SUIT_PART_SCREENING, &rows));
    JSON_EACH(row, rows) TRY(screening_results_add_stored(out, row));
    return GZ_OK;
}

enum gz_err loaded_suit_get_last_record_seq(struct loaded_suit *s, uint64_t *out)
{
    struct bytes              text;
    struct newest_loan_record then;
    TRY(read_stored_suit_part(s, SUIT_PART_LAST_RECORD_SEQ, &text));
    *out = 0;
    if (text.n > 0 && text_to_u64(text, INT64_MAX, out) != GZ_OK) return GZ_CORRUPT;
    if (*out != 0) return GZ_OK;
    TRY(newest_loan_record_received_by_time(s->db, s->row->matter_id, s->row->drafted_ms, &then));
    *out = then.seq;
    return GZ_OK;
}

enum gz_err loaded_suit_read_claim_calculation(struct loaded_suit *s, json_t **out)
{
    return parse_stored_suit_part(s, SUIT_PART_CALCULATION, out);
}

void suit_edits_fini(struct suit_manual_edits_and_court_replies *m)
{
    json_decref(m->stored);
}

enum gz_err loaded_suit_read_manual_edits(struct loaded_suit                         *s,
                                          struct suit_manual_edits_and_court_replies *out)
{
    json_t *stored = NULL;
    TRY(parse_stored_suit_part(s, SUIT_PART_EDITS, &stored));
    *out = (struct suit_manual_edits_and_court_replies){
        .stored = stored,
        .last_edit_id = json_member_int(stored, "last"),
        .history = json_object_get(stored, "rows"),
        .replies = json_object_get(stored, "replies"),
        .promises_stamped_documents = json_member_bool(stored, "promises_seals")};
    return GZ_OK;
}
