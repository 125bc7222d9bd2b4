#include "app/court/filing/confirmed_operative_part.h"

#include "app/court/filing_file_storage.h"
#include "app/operative_part_json.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "host/json_type_conversions.h"
#include "litigation/case/settlement_request_replies.h"
#include "litigation/correcting_ruling.h"

void case_operative_part_fini(struct case_operative_part *p)
{
    json_decref(p->stored);
    pool_fini(&p->pool);
    *p = (struct case_operative_part){0};
}

enum gz_err case_docket_file_read(const struct decoded_suit *c, const char *sm3, size_t max,
                                  struct buf *out)
{
    DEFER(court_filer_fini) struct court_filer filer = {0};
    const struct court_staff_context          *d = c->desk;
    struct hash                                digest;
    struct upload                              file;
    if (text_from_hex(bytes_str(sm3), digest.b, sizeof digest.b) != GZ_OK) return GZ_MISSING;
    TRY(upload_find_in_filing(d->db, c->suit->id, &digest, &file));
    TRY(court_filer_load_by_id(d->court, d->db, c->suit->filer_id, &filer));
    return court_file_read(d->court, &filer, &file, max, out);
}

/* A missing or oversized file is treated as "no operative part", not as an error. After a restore
 * from backup, the court has that file only if the filer has uploaded his copy of it. */
enum gz_err case_operative_part_read(const struct decoded_suit *c, const struct docket_entry *e,
                                     struct case_operative_part *out)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    enum gz_err                      result =
        case_docket_file_read(c, docket_entry_file_hash(e), OPERATIVE_FILE_MAX, &text);
    if (result != GZ_OK) return result == GZ_MISSING || result == GZ_LIMIT ? GZ_OK : result;
    out->stored = json_parse(buf_bytes(&text));
    result = operative_part_from_json(out->stored, &out->pool, &out->part);
    if (result != GZ_OK) case_operative_part_fini(out);
    return result == GZ_MEMORY ? result : GZ_OK;
}

const char *case_operative_part_why_not_confirmable(const struct decoded_suit *c)
{
    const struct court_case_progress *progress = &c->status.progress;
    if (progress->state > COURT_CONCLUDED) return "本案已撤诉或退回，没有可确认的判项";
    if (case_decisions_ends_suit(progress->appeal_result))
        return "二审已撤销原判，没有可确认的判项";
    return docket_find_standing_court_decision(&progress->docket).newest_entry == NULL
               ? "本案尚无判决书或调解书：请先登记裁判，再确认判项"
               : NULL;
}

/* Whether the judge still has to confirm what the decision orders. No confirmation is needed once
 * enforcement has begun. A correcting ruling needs a new one. An appellate decision without a
 * result needs it only if court staff entered the decision and no retrial has followed. */
bool case_operative_part_needs_confirming(const struct decoded_suit *c)
{
    const struct docket        *docket = &c->status.progress.docket;
    const struct case_decisions list = case_decisions_read(docket);
    const struct case_decision  decision = list.title;
    if (case_operative_part_why_not_confirmable(c) != NULL) return false;
    if (decision.operative_part_entry != NULL) return correcting_ruling_outdates_part(docket);
    if (!c->status.asks_to_confirm_orders ||
        settlement_find_refusal_still_in_effect(&c->status.progress) != NULL)
        return false;
    const bool is_second = decision.newest_entry->code == DOCKET_APPEAL_DECISION;
    DOCKET_EACH(e, docket)
        if (e > decision.newest_entry &&
            (docket_entry_starts_enforcement(e) || (is_second && e->code == DOCKET_HEARING)))
            return false;
    return list.result != RESULT_UNKNOWN || decision.newest_entry->is_entered;
}
