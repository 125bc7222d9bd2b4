#include "app/operation/service_shutdown_customer_package.h"

#include <stdio.h>

#include "app/litigation/suit/loan_parties.h"
#include "app/loan/conflicting_borrowers.h"
#include "app/loan/party_visible_records.h"
#include "app/loan/verify_evidence.h"
#include "app/record/issue_certificate.h"
#include "app/record/retention.h"
#include "base/chinese_date.h"
#include "document/self_checking_evidence_page.h"
#include "store/evidence/matter.h"

struct customer_evidence_package {
    const struct shutdown_package_inputs *inputs;
    const uint8_t                        *person;
    struct self_checking_page             page;
    /* The text for the package's cover page: the data that the bank retains, and what was left
     * out. */
    struct buf                            retained_text, omitted_text, download_text;
    size_t                                rows_n, loans_n;
    int64_t                               loans[PERSON_LOANS_MAX];
};

void shutdown_package_inputs_fini(struct shutdown_package_inputs *p)
{
    buf_fini(&p->html_template);
    buf_fini(&p->notice);
    buf_fini(&p->trust_policy);
}

static void customer_evidence_package_fini(struct customer_evidence_package *c)
{
    self_checking_page_fini(&c->page);
    buf_fini(&c->retained_text);
    buf_fini(&c->omitted_text);
    buf_fini(&c->download_text);
}

static enum gz_err add_original_to_package(struct customer_evidence_package *c,
                                           struct embedded_certificate_path item, struct bytes id,
                                           const struct certificate_file *file)
{
    DEFER(buf_fini) struct buf content = {0};
    enum gz_err e = evidence_read_file(c->inputs->bank, c->inputs->db, id, file->n, &content);
    const bool  is_on_phone = e == GZ_OK && c->page.is_public_download;
    if (e == GZ_OK)
        e = self_checking_page_add_original_file(&c->page, item, file->n, file->name,
                                                 buf_bytes(&content));
    if (e != GZ_LIMIT) return e;
    if (is_on_phone)
        return buf_addf(&c->download_text, "%s：%s的原件“%s”。\n", item.group, item.name,
                        file->name);
    return buf_addf(&c->omitted_text, "%s：原件“%s”太大。\n", item.group, file->name);
}

static enum gz_err add_record_to_package(struct customer_evidence_package *c, const char *group,
                                         size_t number, const struct voucher_record *r)
{
    DEFER(issued_certificate_fini) struct issued_certificate issued = {0};
    DEFER(buf_fini) struct buf                               name = {0};
    const struct certificate_choice choice = {.shows = party_may_see_record_field};
    const char                     *why;
    TRY(buf_addf(&name, "%03zu-%.*s%c", number, (int)r->kind_label.n, r->kind_label.p, 0));
    const struct embedded_certificate_path item = {group, (const char *)name.p};
    TRY(issue_certificate(c->inputs->bank, c->inputs->db, r->id, &choice, &issued, &why));
    TRY(self_checking_page_add_certificate(&c->page, item, buf_bytes(&issued.gzcert)));
    for (size_t i = 0; i < issued.files_n; i++)
        TRY(add_original_to_package(c, item, r->id, &issued.files[i]));
    return GZ_OK;
}

static enum gz_err add_loan_retention_note(struct customer_evidence_package *c,
                                           const char *loan_label, const struct loan_facts *f,
                                           const struct person_role_in_loan *customer)
{
    const struct bytes number = loan_field_value(f, customer->party, "contract_no");
    struct retention   r;
    TRY(retention_of_loan(c->inputs->bank, c->inputs->db, f->matter_id, &r));
    TRY(buf_addf(&c->retained_text, "%s（合同编号 %.*s）的全部记录和原件，", loan_label,
                 (int)number.n, number.p));
    if (r.is_unknown) return buf_add_str(&c->retained_text, "保存期限请向支行查询。\n");
    return buf_addf(&c->retained_text, "保存至%s。\n", date_in_chinese(r.last_day).text);
}

/* The phone cannot open a loan with too many records or notes. Its originals can be had only in the
 * package, which therefore keeps its full room for them. */
static bool can_phone_open_loan(const struct shutdown_package_inputs *p, const char *handle)
{
    DEFER(loan_facts_fini) struct loan_facts f = {0};
    const char                              *why;
    return loan_facts_read(p->bank, p->db, false, bytes_str(handle), &f, &why) != GZ_LIMIT;
}

static enum gz_err add_loan_to_package(struct customer_evidence_package *c, size_t index)
{
    DEFER(loan_facts_fini) struct loan_facts         f = {0};
    const struct shutdown_package_inputs            *p = c->inputs;
    DEFER(loan_customers_fini) struct loan_customers customers = {0};
    struct matter                                    m;
    char                                             group[32];
    size_t                                           packed = 0;
    (void)snprintf(group, sizeof group, "贷款%zu", index + 1);
    TRY(matter_get_id(p->db, c->loans[index], &m));
    c->page.is_public_download = p->is_for_phone && can_phone_open_loan(p, m.handle);
    TRY(loan_facts_read_without_size_limit(p->bank, p->db, bytes_str(m.handle), &f));
    TRY(loan_customers_read(p->bank, p->db, &f, &customers));
    const struct person_role_in_loan *me = loan_customers_find(p->bank, &customers, c->person);
    if (me == NULL) return GZ_OK; /* A later correction has removed him from this loan. */
    TRY(add_loan_retention_note(c, group, &f, me));
    if (me->has_no_record) {
        const struct bytes branch = loan_field_value(&f, me->party, "sub_branch");
        TRY(buf_add_all(&c->omitted_text, group, "：合同和还款记录，请问"));
        TRY(buf_add(&c->omitted_text, branch.n > 0 ? branch : BYTES_LIT("贷款的支行")));
        return buf_add_str(&c->omitted_text, "。\n");
    }
    if (loan_has_conflicting_borrowers(&f))
        return buf_addf(&c->omitted_text, "%s：记录需要银行先核对。\n", group);
    for (size_t i = 0; i < f.rows.records_n; i++)
        if (party_may_see_record(&f, me, &f.rows.records[i]))
            TRY(add_record_to_package(c, group, ++packed, &f.rows.records[i]));
    return GZ_OK;
}

/* A person with two roles in a loan has two adjacent rows, so repeats are skipped. */
static enum gz_err collect_customer_loan(void *ctx, const struct person_loan *row)
{
    struct customer_evidence_package *c = ctx;
    if (c->loans_n == 0 || c->loans[c->loans_n - 1] != row->matter_id)
        c->loans[c->loans_n++] = row->matter_id;
    return ++c->rows_n < PERSON_LOANS_MAX ? GZ_OK : buf_add_str(&c->omitted_text, "更早的贷款。\n");
}

enum gz_err service_shutdown_write_customer_package(const struct shutdown_package_inputs *p,
                                                    const uint8_t person[PERSON_HASH_SIZE],
                                                    struct buf *out, bool *is_partial)
{
    DEFER(customer_evidence_package_fini) struct customer_evidence_package c = {
        .inputs = p, .person = person, .page.title = "我的证据包"};
    TRY(person_list_loan_roles(p->db, person, collect_customer_loan, &c));
    for (size_t i = 0; i < c.loans_n; i++) TRY(add_loan_to_package(&c, i));
    /* The cover page says why retained data cannot be deleted yet. LAW 个人信息保护法#47 */
    TRY(buf_add_str(&c.retained_text, c.retained_text.n == 0
                                          ? "本服务没有保存您的贷款记录。"
                                          : "保存期限内不能删除。依照《个人信息保护法》第四十七条，"
                                            "服务终止后，本服务对这些资料只作保存，期满后销毁。"));
    TRY(self_checking_page_add_cover_section(&c.page, "服务终止通知", buf_bytes(&p->notice)));
    TRY(self_checking_page_add_cover_section(&c.page, "银行继续保存的资料",
                                             buf_bytes(&c.retained_text)));
    if (c.download_text.n > 0)
        TRY(self_checking_page_add_cover_section(
            &c.page, "未能装入的原件：请在手机上打开该条记录保存，或到支行领取",
            buf_bytes(&c.download_text)));
    *is_partial = c.omitted_text.n > 0;
    if (*is_partial)
        TRY(self_checking_page_add_cover_section(&c.page, "请到支行领取的资料",
                                                 buf_bytes(&c.omitted_text)));
    return self_checking_page_write_html(&c.page, buf_bytes(&p->html_template),
                                         buf_bytes(&p->trust_policy), out);
}
