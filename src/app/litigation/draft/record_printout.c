#include "app/litigation/draft/record_printout.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "app/loan/party_named_in_record.h"
#include "document/court_document_pdf.h"

enum { NUMBER_SIZE = 24 };

/* Fields that only describe how a record was made. They mean nothing to a judge and are not
 * printed. */
static const char *const technical[] = {
    "collected_by",     "collected_at",  "gen_mechanism", "storage",           "notarisation",
    "witness",          "corroboration", "algorithm",     "algorithm_version", "threshold",
    "algorithm_vendor", "device_sm3",    "score",         "source_system",     "content_sm3",
    "template_id"};

static bool is_technical_field(struct bytes name)
{
    for (size_t i = 0; i < COUNT_OF(technical); i++)
        if (bytes_eq(name, bytes_str(technical[i]))) return true;
    return false;
}

struct record_printout_table {
    const struct loan_facts   *f;
    struct court_document_row *rows;
    char (*numbers)[NUMBER_SIZE];
    size_t              n;
    struct memory_pool *labels;
};

static void add_table_row(struct record_printout_table *x, struct bytes label, struct bytes text,
                          struct bytes source)
{
    (void)snprintf(x->numbers[x->n], NUMBER_SIZE, "%zu", x->n + 1);
    x->rows[x->n] = (struct court_document_row){
        .cells_n = 5, .cells = {bytes_str(x->numbers[x->n]), label, text, source, {0}}};
    x->n++;
}

static void add_field_row(struct record_printout_table *x, const struct voucher_record *r,
                          struct bytes field)
{
    char name[128];
    if (is_technical_field(field) || field.n >= sizeof name) return;
    (void)snprintf(name, sizeof name, "%.*s", (int)field.n, (const char *)field.p);
    struct voucher_text value = loan_field_value_and_its_correction(x->f, r, name);
    /* Every defendant reads this printout, so it shows only enough of the identity number to tell
     * apart people of the same name. */
    if (strcmp(name, PARTY_NUMBER_FIELD) == 0) {
        value.text = bytes_str(record_party_display_name(x->f, r, x->labels));
        if (bytes_eq(value.text, loan_field_value(x->f, r, "party.name"))) return;
    }
    add_table_row(x, voucher_label(&x->f->rows, r, name), value.text,
                  loan_field_value(x->f, r, "source_system"));
    if (value.by != NULL)
        x->rows[x->n - 1].cells[4] = bytes_str(value.original.n > 0 ? "已更正" : "补记");
}

/* Returns true if `correction` is the first correction that fills in a field which the corrected
 * record lacks. */
static bool is_first_correction_filling_empty_field(const struct loan_facts     *f,
                                                    const struct voucher_record *correction,
                                                    const struct voucher_record *corrected)
{
    if (correction->corrected_name.n == 0 || !bytes_eq(correction->corrects, corrected->id))
        return false;
    for (const struct voucher_record *before = f->rows.records; before < correction; before++)
        if (bytes_eq(before->corrects, corrected->id) &&
            bytes_eq(before->corrected_name, correction->corrected_name))
            return false;
    return voucher_recorded(corrected, correction->corrected_name).n == 0;
}

static void add_record_rows(struct record_printout_table *x, const struct voucher_record *r)
{
    const struct voucher *all = &x->f->rows;
    add_table_row(x, BYTES_LIT("存证编号"), r->id, BYTES_LIT("固证"));
    for (size_t i = 0; i < r->fields_n; i++) add_field_row(x, r, r->fields[i].name);
    for (size_t i = 0; i < all->records_n; i++)
        if (is_first_correction_filling_empty_field(x->f, &all->records[i], r))
            add_field_row(x, r, all->records[i].corrected_name);
}

enum gz_err record_printout_pdf(const struct loan_facts *f, const char *title,
                                const struct voucher_record *const *records, size_t n,
                                struct fonts *fonts, struct buf *out)
{
    /* An upper bound on the table's rows. Any of the loan's records may be a correction that adds a
     * row. */
    size_t room = f->rows.records_n;
    for (size_t i = 0; i < n; i++) room += records[i]->fields_n + 1;
    DEFER(pool_fini) struct memory_pool labels = {0};

    struct record_printout_table x = {.f = f,
                                      .rows = calloc(room + 1, sizeof *x.rows),
                                      .numbers = calloc(room + 1, NUMBER_SIZE),
                                      .labels = &labels};
    enum gz_err                  e = x.rows == NULL || x.numbers == NULL ? GZ_MEMORY : GZ_OK;
    for (size_t i = 0; e == GZ_OK && i < n; i++) add_record_rows(&x, records[i]);
    const struct paper p = {
        .kind = PAPER_ELEMENTS,
        .title = bytes_str(title),
        .head = BYTES_LIT("为起诉制作，不是当时的原件；依据的是各自固定的记录。"),
        .foot = BYTES_LIT("记录何时固定，以其存证证书为准，可凭存证编号核验。"),
        .rows_n = x.n,
        .rows = x.rows,
        .columns = {.cells_n = 5,
                    .cells = {BYTES_LIT("序号"), BYTES_LIT("项目"), BYTES_LIT("内容"),
                              BYTES_LIT("来源"), BYTES_LIT("备注")}}};
    if (e == GZ_OK) e = pool_check_for_failed_allocation(&labels);
    if (e == GZ_OK) e = court_document_render_pdf(fonts, &p, out);
    free(x.rows);
    free(x.numbers);
    return e;
}
