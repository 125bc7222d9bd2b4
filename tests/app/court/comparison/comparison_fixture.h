/* An honest complaint with its evidence, and checks of the comparison between them. */
#pragma once
#include "app/court/comparison/complaint_evidence_comparison.h"

#include "app/court/filing_json_helpers.h"
#include "app/loan/claim_from_disclosed_records.h"
#include "host/json_path.h"
#include "host/json_ref.h"
#include "app/court/quoted_json.h"
#include "never_says.h"

#define CONTRACT                                                                                   \
    "'id':'c','seq':2,'kind':'loan.contract','kind_label':'借款合同','fields':{"                   \
    "'contract_no':'HT-1','borrower.name':'恒润五金店','borrower.credit_code':'92X',"              \
    "'amount':'100000.00','rate':'4.60','penalty_rate':'6.90','term.end':'2026-07-01',"            \
    "'term.start':'2026-01-01','borrower.id_number':'11',"                                         \
    "'repayment_method':'利随本清','guarantor.name':'罗春燕',"                                     \
    "'occurred_at':'2025-12-31T16:30:00Z'}"
static const char evidence_text[] =
    "[{'number':1,'id':'l','seq':1,'kind':'image.recognition','fields':{'contract_no':'HT-1',"
    "'image_kind':'营业执照','read.name':'恒润五金店','read.credit_code':'92X'}},"
    "{'number':2," CONTRACT "},"
    "{'number':3,'fixing':{'basis':{'checked':true}},'records':[{" CONTRACT "},"
    "{'id':'d','seq':3,'kind':'loan.drawdown','fields':{'contract_no':'HT-1','note_no':'JJ-1',"
    "'amount':'100000.00','rate':'4.60','term.end':'2026-07-01',"
    "'occurred_at':'2026-01-01T10:00:00+08:00'}}]}]";
/* By hand: 181 days at 4.6 %, then 30 days at 6.9 % of principal and of that interest. */
static const char line_text[] =
    "{'participants':[{'role':'defendant','type':'organisation','name':'恒润五金店',"
    "'id_number':'92x'},{'role':'defendant','type':'person','name':'罗春燕','id_number':'37'}],"
    "'elements':{'contract_number':'HT-1','contract_date':'2026-01-01','agreed_amount':'100000.00',"
    "'lent_amount':'100000.00','term_until':'2026-07-01','annual_rate':'4.6','penalty_rate':'6.9',"
    "'guarantor':'罗春燕','interest_until':'2026-07-30','principal':'100000.00',"
    "'term_interest':'2312.78','penalty_interest':'575.00','compound_interest':'13.30'}}";

static json_t                          *line, *evidence, *delivered;
static struct loan_records_completeness standing;

static inline int read_suit(void **)
{
    line = read_quoted(line_text);
    evidence = read_quoted(evidence_text);
    return 0;
}

static inline int free_suit(void **)
{
    json_decref(line);
    json_decref(evidence);
    json_decref(delivered);
    delivered = NULL;
    standing = (struct loan_records_completeness){0};
    return 0;
}

static inline void set_text(json_t *object, const char *name, const char *text)
{
    assert_int_equal(json_object_set_new(object, name, json_string(text)), 0);
}

static inline void set_element(const char *name, const char *text)
{
    set_text(json_object_get(line, "elements"), name, text);
}

static inline json_t *cited_records(void)
{
    return json_object_get(json_array_get(evidence, 2), "records");
}

static inline void compare_filing(struct complaint_comparison_outcome *out)
{
    DEFER(proved_records_fini) struct bank_records_proved_by_evidence  proved = {0};
    DEFER(loan_records_fini) struct sued_loan_records_and_completeness held = {.completeness =
                                                                                   standing};
    assert_ok(proved_records_from_evidence(evidence, &proved));
    assert_ok(proved_records_from_json_array(delivered, &held.counted));
    assert_ok(comparison_run_all_checks(
        &(struct complaint_comparison_input){line, &proved, &held, claim_from_disclosed_records},
        out));
}

/* The rows with this result, each followed by a blank. */
static inline void assert_rows(const char *result, const char *wanted)
{
    DEFER(complaint_comparison_outcome_fini) struct complaint_comparison_outcome compared = {0};
    DEFER(buf_fini) struct buf                                                   found = {0};
    compare_filing(&compared);
    JSON_EACH(check, compared.checks)
        if (json_member_is(check, "result", result))
            assert_ok(buf_add_all(&found, json_member_str(check, "what"), " "));
    assert_ok(buf_add_byte(&found, 0));
    assert_string_equal((const char *)found.p, wanted);
}

static inline void assert_row(const char *what, const char *wanted)
{
    DEFER(complaint_comparison_outcome_fini) struct complaint_comparison_outcome compared = {0};
    char                                                                         found[64] = "";
    compare_filing(&compared);
    const json_t *row = find_json_row_by_field(compared.checks, "what", what);
    if (row != NULL)
        (void)snprintf(found, sizeof found, "%s %s", json_member_str(row, "result"),
                       json_member_str(row, "tone"));
    assert_string_equal(found, wanted);
}
