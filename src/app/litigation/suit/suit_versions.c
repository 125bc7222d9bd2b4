#include "app/litigation/suit/suit_versions.h"

#include "base/refusal.h"
#include "store/db/sql_query_helpers.h"
#include "store/litigation/hand_in_table.h"
#include "store/litigation/suit_version_table.h"

void filed_version_fini(struct filed_version *v)
{
    loaded_suit_fini(&v->earlier);
    suit_fini(&v->row);
}

static enum gz_err copy_version(const struct suit *from, struct suit *out)
{
    struct suit copy = *from;
    copy.encrypted_draft = (struct buf){0};
    TRY(buf_add(&copy.encrypted_draft, buf_bytes(&from->encrypted_draft)));
    suit_fini(out);
    *out = copy;
    return GZ_OK;
}

/* GZ_MISSING: no version with this digest is kept. */
static enum gz_err find_earlier_version(struct db *db, const struct suit *s, struct hash digest,
                                        struct suit *out)
{
    DEFER(suit_versions_fini) struct suit_versions kept = {0};
    TRY(suit_version_list(db, s, &kept));
    POOL_EACH(one, kept)
        if (hash_eq(one->suit.content_hash, digest)) return copy_version(&one->suit, out);
    TRY(suit_get_last_reviewed_draft(db, s, out));
    return hash_eq(out->content_hash, digest) ? GZ_OK : GZ_MISSING;
}

/* Returns the complaint or supplement that the court has received last, or NULL. A filing that the
 * court has lost and gets again still has its status. */
static const struct filing *last_received_filing(const struct suit_filings *filings)
{
    const struct filing *last = NULL;
    POOL_EACH(f, *filings) {
        const bool has_arrived = f->row.context.state == FILING_FILED || f->row.status.n > 0;
        if (has_arrived && filing_is_suit_or_supplement(&f->row)) last = &f->row;
    }
    return last;
}

enum gz_err suit_versions_open_filed(struct loaded_suit *s, struct filed_version *out)
{
    const struct suit_filings *filings;
    *out = (struct filed_version){.suit = s};
    TRY(loaded_suit_get_filings_of_kinds(s, 0, &filings));
    const struct filing *filed = last_received_filing(filings);
    if (filed == NULL || hash_eq(filed->approved, s->row->content_hash)) return GZ_OK;
    out->is_unknown = hand_in_version_is_unknown(filed);
    if (out->is_unknown) return GZ_OK;
    const enum gz_err e = find_earlier_version(s->db, s->row, filed->approved, &out->row);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    out->earlier = loaded_suit_init(s->bank, s->db, &out->row);
    out->suit = &out->earlier;
    return GZ_OK;
}

/* A suit at court is drafted again only for a supplement, so a version that is younger than the
 * last hand-in is one. */
static enum gz_err is_draft_of_supplement(struct loaded_suit *s, bool *out)
{
    const struct suit_filings *filings;
    struct hand_in_row         last;
    TRY(loaded_suit_get_filings_of_kinds(s, 1u << FILING_OF_SUIT, &filings));
    *out = filings->first_instance->status.progress.state == COURT_SUPPLEMENT_DUE;
    if (!hand_in_owns_filing(&filings->first_instance->row)) return GZ_OK;
    TRY(hand_in_row_get_newest(s->db, s->row->id, &last));
    *out = s->row->drafted_ms > last.stored_ms;
    return GZ_OK;
}

enum gz_err suit_versions_choose_download(struct db *db, const struct suit *s, struct suit *out,
                                          struct buf *why)
{
    DEFER(loaded_suit_fini) struct loaded_suit     loaded = loaded_suit_init(NULL, db, s);
    DEFER(filed_version_fini) struct filed_version filed = {0};
    bool                                           is_supplement = false;
    if (s->state == SUIT_APPROVED) TRY(is_draft_of_supplement(&loaded, &is_supplement));
    if (is_supplement) return copy_version(s, out);
    TRY(suit_versions_open_filed(&loaded, &filed));
    if (filed.is_unknown) return refuse(why, GZ_CONFLICT, SUIT_VERSION_UNKNOWN);
    return copy_version(filed.suit->row, out);
}

enum gz_err suit_versions_note_download(struct db *db, const struct suit *version, struct time now)
{
    bool is_noted;
    /* The copy in `suit_former` lacks its approver. Its suit has been filed, so nobody names it. */
    if (version->state != SUIT_APPROVED || version->approved_by == 0) return GZ_OK;
    TRY(suit_version_is_downloaded(db, version, &is_noted));
    if (is_noted) return GZ_OK;
    DB_BEGIN(db);
    TRY(suit_version_put(db, version, time_to_ms(now)));
    return db_commit(db);
}
