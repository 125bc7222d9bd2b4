#include "app/litigation/judged/officer_fees.h"

#include "app/litigation/history/acts/manual_entries.h"
#include "app/litigation/history/build/case_identity.h"
#include "host/json_type_conversions.h"

struct advanced_fees officer_fees_advanced(const struct decided_suit_context *s, int32_t decided_on)
{
    const struct suit_in_history *suit = s->debt->suit;
    return (struct advanced_fees){fee_account_outlays_by(suit->fee_entered.other_fees, decided_on),
                                  case_identity_is_shared(suit)};
}

static enum gz_err note_if_omitted(struct officer_form *f, enum fee_kind kind,
                                   enum reading_field field)
{
    DEFER(buf_fini) struct buf note = {0};
    const int64_t paid = fee_account_paid_by(f->suit->debt->suit->fee_entered.other_fees, kind,
                                             f->beside.definition.decided_on);
    if (paid == 0 ||
        decision_reading_value(f->beside.form.reading, field, 0).state != READING_SILENT)
        return GZ_OK;
    TRY(buf_add_all(&note, "文书未处理本行已缴的", fee_kind_label(kind), " "));
    TRY(money_add_grouped(money_of_fen(paid), &note));
    TRY(buf_add_str(&note, " 元，该款将由本行负担：起诉时已请求的，可以申请法院补正。"));
    if (f->notes == NULL) f->beside.form.notes = f->notes = json_array();
    return json_append(f->notes, json_of_bytes(buf_bytes(&note)));
}

enum gz_err officer_fees_note_omitted(struct officer_form *f)
{
    if (!paper_form_is_readable(&f->beside.form)) return GZ_OK;
    TRY(note_if_omitted(f, FEE_KIND_PRESERVATION, READ_PRESERVATION_FEE));
    return note_if_omitted(f, FEE_KIND_ANNOUNCEMENT, READ_PUBLICATION_FEE);
}
