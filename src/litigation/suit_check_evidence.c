/* Checks a suit's evidence before filing, for example for missing exhibits. */
#include "litigation/joint_exhibit.h"
#include "litigation/namesake_party_labels.h"
#include "litigation/security_wording.h"
#include "litigation/suit_check_rules.h"
#include "litigation/suit_claim_amounts.h"
#include "litigation/suit_derived_values.h"
#include "litigation/suit_field_schema.h"

/* Whether the exhibit is about the party with the label `party_label`. Older drafts omit the suffix
 * that tells namesakes apart, so the bare name matches too. Of several owners, one suffices. */
static bool exhibit_is_about_party(const struct suit_exhibit *e, struct bytes party_label)
{
    return security_wording_has_owner(party_label, e->about) ||
           joint_exhibit_has_signer(e, party_label) ||
           bytes_eq(e->about, party_label_strip_namesake_suffix(party_label)) ||
           (e->party != NULL && suit_party_has_name_or_label(e->party, party_label));
}

/* Whether the suit has an exhibit of this kind, other than an annex, about the party `party_label`.
 * An empty `party_label` matches any party. */
static bool has_exhibit_about_party(const struct suit_facts *s, const char *kind,
                                    struct bytes party_label)
{
    const struct suit_exhibit *e = s->evidence.first;
    for (size_t i = 0; i < s->evidence.n; i++)
        if (bytes_eq(e[i].kind, bytes_str(kind)) && e[i].annex.n == 0 &&
            (party_label.n == 0 || exhibit_is_about_party(&e[i], party_label)))
            return true;
    return false;
}

/* Adds a "missing evidence" problem, which names the exhibit and its party, unless the suit has an
 * exhibit of this kind about that party. */
static enum gz_err report_if_exhibit_missing(const struct suit_facts       *s,
                                             struct suit_document_problems *d, const char *kind,
                                             struct bytes exhibit_title, struct bytes party_label)
{
    DEFER(buf_fini) struct buf description = {0};
    if (has_exhibit_about_party(s, kind, party_label)) return GZ_OK;
    TRY(buf_add(&description, exhibit_title));
    if (party_label.n > 0) {
        TRY(buf_add_str(&description, "（"));
        TRY(buf_add(&description, party_label));
        TRY(buf_add_str(&description, "）"));
    }
    const struct bytes fill = buf_bytes(&description);
    TRY(suit_problem_add(d, SCREENING_PAPER_PROOF, (struct bytes){0}, &fill));
    d->last->exhibit_kind = bytes_str(kind);
    d->last->party_label = party_label;
    return GZ_OK;
}

static struct bytes succession_proof_document_title(struct bytes succession_reason)
{
    if (bytes_eq(succession_reason, BYTES_LIT("died")))
        return BYTES_LIT("死亡证明及继承人身份材料");
    return bytes_eq(succession_reason, BYTES_LIT("merged")) ? BYTES_LIT("合并登记信息")
                                                            : BYTES_LIT("注销登记信息");
}

static enum gz_err check_party_has_required_exhibits(const struct suit_facts       *s,
                                                     const struct suit_party       *p,
                                                     struct suit_document_problems *d)
{
    const struct bytes licence = BYTES_LIT("营业执照"),
                       known = id_document_type_of_number(p->id_number),
                       card = known.n == 0 ? BYTES_LIT("居民身份证") : known;
    TRY(report_if_exhibit_missing(s, d, "identity", p->is_person ? card : licence, p->label));
    if (p->guarantee != NULL && !p->guarantee->in_contract)
        TRY(report_if_exhibit_missing(s, d, "guarantee", p->guarantee->title, p->label));
    if (p->stands_for == NULL) return GZ_OK;
    return report_if_exhibit_missing(s, d, "succession",
                                     succession_proof_document_title(p->stands_for->why), p->label);
}

/* Certificates that come without the contract are only annexes. LAW 民法典#400, 427 */
static struct bytes title_of_missing_security(const struct suit_facts           *s,
                                              const struct suit_collateral_item *item)
{
    const struct suit_exhibit *e = s->evidence.first;
    for (size_t i = 0; i < s->evidence.n; i++)
        if (bytes_eq(e[i].kind, BYTES_LIT("security")) &&
            exhibit_is_about_party(&e[i], item->owner))
            return bytes_str(bytes_eq(item->kind, BYTES_LIT("质押")) ? "质押合同" : "抵押合同");
    return BYTES_LIT("担保合同及登记证明");
}

static enum gz_err check_exhibit_integrity_and_date(const struct suit_facts       *s,
                                                    const struct suit_exhibit     *e,
                                                    struct suit_document_problems *d)
{
    DEFER(buf_fini) struct buf number = {0};
    const bool                 is_late = date_to_days(e->on) > date_to_days(s->date);
    TRY(buf_addf(&number, "%llu", (unsigned long long)e->number));
    const struct bytes fill = buf_bytes(&number), none = {0};
    if (!bytes_eq(e->check, BYTES_LIT("一致"))) {
        TRY(suit_problem_add(d, SCREENING_PAPER_CHECK, none, &fill));
        d->last->exhibit_kind = e->kind;
        d->last->evidence_number = e->id;
    }
    return is_late ? suit_problem_add(d, SCREENING_PAPER_LATE, none, &fill) : GZ_OK;
}

enum gz_err suit_check_evidence(const struct suit_facts *s, struct suit_document_problems *d)
{
    const struct suit_party           *parties = s->defendants.first;
    const struct suit_collateral_item *collateral = s->collateral.first;
    const struct suit_exhibit         *exhibits = s->evidence.first;
    const struct bytes                 anybody = {0};
    for (size_t i = 0; i < s->defendants.n; i++)
        TRY(check_party_has_required_exhibits(s, &parties[i], d));
    TRY(report_if_exhibit_missing(s, d, "contract", s->contract->title, anybody));
    for (size_t i = 0; i < s->collateral.n; i++)
        if (!collateral[i].in_contract)
            TRY(report_if_exhibit_missing(s, d, "security",
                                          title_of_missing_security(s, &collateral[i]),
                                          collateral[i].owner));
    TRY(report_if_exhibit_missing(s, d, "drawdown", BYTES_LIT("借据及放款凭证"), anybody));
    /* On the books, the checklist asks for the core system's statement instead. */
    if (s->derived->on_books == NULL)
        TRY(report_if_exhibit_missing(s, d, "repayment", BYTES_LIT("还款明细"), anybody));
    TRY(report_if_exhibit_missing(s, d, "calculation", BYTES_LIT("利息计算表"), anybody));
    for (size_t i = 0; i < s->evidence.n; i++)
        TRY(check_exhibit_integrity_and_date(s, &exhibits[i], d));
    return GZ_OK;
}
