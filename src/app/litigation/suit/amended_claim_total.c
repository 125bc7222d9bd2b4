#include "app/litigation/suit/amended_claim_total.h"

#include "app/litigation/suit/filing_encryption.h"
#include "base/wiped_buf.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

static enum gz_err set_total_from_claim_amendment(const struct loaded_suit *s,
                                                  const struct filing *f, json_t *suit_summary)
{
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(s->bank->gate);
    DEFER(wiped_buf_fini) struct buf       text = {0};
    TRY(filing_decrypt_data(s->bank, s->db, f, &text));
    DEFER(json_unref) json_t *line = json_parse(buf_bytes(&text));
    json_t                   *amount = json_object_get(line, "amount");
    return amount == NULL || json_object_set(suit_summary, "total", amount) == 0 ? GZ_OK
                                                                                 : GZ_MEMORY;
}

enum gz_err set_suit_summary_total_to_amended_claim(struct loaded_suit *s, json_t *suit_summary)
{
    const struct suit_filings *filings;
    TRY(loaded_suit_get_filings_of_kinds(s, 1u << FILING_OF_AMENDMENT, &filings));
    POOL_EACH(f, *filings)
        if (f->kind == FILING_OF_AMENDMENT && f->status.progress.state == COURT_ACCEPTED)
            TRY(set_total_from_claim_amendment(s, &f->row, suit_summary));
    return GZ_OK;
}
