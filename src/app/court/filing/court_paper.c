#include "app/court/filing/court_paper.h"

#include "app/court/filing/decoded_suit.h"
#include "app/docket_decoding.h"
#include "app/form/input_form.h"
#include "base/content_type.h"
#include "base/refusal.h"
#include "host/json_object_builder.h"
#include "litigation/clause_separator.h"

enum { PAPER_MAX = 20 * 1024 * 1024 };

enum gz_err court_paper_read(struct bytes pdf, struct decision_paper *out, struct buf *why)
{
    if (!content_is_pdf(pdf)) return refuse(why, GZ_MALFORMED, "不是 PDF：请另存为 PDF 后上传");
    if (pdf.n > PAPER_MAX)
        return refuse(why, GZ_MALFORMED, "文书超过 20 MB：请降低扫描分辨率后上传");
    return out == NULL ? decision_paper_check_opens(pdf, why) : decision_paper_read(pdf, out, why);
}

enum gz_err court_paper_check(const struct court_staff_context *d, const struct filing_row *filing,
                              struct expected_paper step, struct decision_paper *paper,
                              struct buf *why)
{
    DEFER(filing_row_fini) struct filing_row     parent = {0};
    DEFER(decoded_suit_fini) struct decoded_suit c = {0};
    const char                                  *names[PARTY_PLACE_MAX];
    if (paper->text.n == 0) return GZ_OK;
    if (filing->parent_filing_id != 0)
        TRY(filing_row_get_by_id(d->db, filing->parent_filing_id, &parent));
    TRY(decoded_suit_init(&c, d, parent.id != 0 ? &parent : filing));
    step.case_number = c.status.case_number;
    step.docket = &c.status.progress.docket;
    step.defendants = names;
    POOL_EACH(party, c.filing.parties)
        if (party->role == CASE_DEFENDANT && step.defendants_n < COUNT_OF(names))
            names[step.defendants_n++] = decoded_suit_party_name(&c, party->position);
    return decision_paper_check(paper, &step, why);
}

struct expected_paper court_paper_step_of_form(const json_t               *fields,
                                               const struct paper_reasons *reasons)
{
    const struct docket_entry asked = docket_entry_decode(fields);
    const struct bytes        result = form_trim_whitespace(bytes_str(asked.result_name));
    struct expected_paper     step = {asked.code, .reason = reasons->for_paper};
    if (asked.code == DOCKET_APPEAL_DECISION) step.appeal_number = asked.case_number;
    for (enum docket_entry_outcome kind = RESULT_JUDGMENT; kind <= RESULT_MEDIATION; kind++)
        if (asked.code == DOCKET_DECISION && bytes_eq(result, bytes_str(docket_outcome_name(kind))))
            step.kind = kind;
    return step;
}

bool court_paper_is_correction(const struct judgment_heading *head)
{
    return head->title == TITLE_RULING && (judgment_heading_mentions(head, "应予补正") ||
                                           judgment_heading_mentions(head, "补正为") ||
                                           judgment_heading_mentions(head, "补正如下"));
}

enum gz_err court_paper_describe_appeal(const struct decision_paper *paper, json_t *members)
{
    enum docket_entry_outcome says;
    TRY(decision_paper_appeal_result(paper, &says));
    const bool has_number = paper->heading.number.type == CASE_TYPE_APPEAL && !paper->is_recognised;
    json_t    *read =
        JSON_OBJECT_OF(PUT_IF(says != RESULT_ABSENT, PAPER_SAYS_KEY, docket_outcome_name(says)),
                       PUT_IF(has_number, "case_number", paper->heading.number.printed));
    return json_object_update_missing_new(members, read) == 0 ? GZ_OK : GZ_MEMORY;
}

enum gz_err court_paper_append_reason(const char *label, const char *reason, struct buf *text)
{
    return buf_add_all(text, clause_separator_after(buf_bytes(text)), label, "：", reason);
}
