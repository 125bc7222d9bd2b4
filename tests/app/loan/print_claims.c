/* The claims of loans whose records come on standard input, for test_loan_lives.py. A loan is a
 * line "cutoff DATE", a line "kind|note|field=value|…" for each record, and a line "--"; its answer
 * is a line of JSON. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "app/loan/loan_claim.h"

enum { RECORDS_MAX = 2000, FIELDS_MAX = 16, LINE_SIZE = 1024 };

struct loan {
    char                  cutoff[16];
    size_t                n;
    struct voucher_record records[RECORDS_MAX];
    struct voucher_field  fields[RECORDS_MAX][FIELDS_MAX];
    char                  lines[RECORDS_MAX][LINE_SIZE];
};

static void add_record(struct loan *l, const char *line)
{
    struct voucher_record *r = &l->records[l->n];
    char                  *rest = l->lines[l->n], *part;
    if (l->n == RECORDS_MAX) abort();
    (void)snprintf(rest, LINE_SIZE, "%s", line);
    *r = (struct voucher_record){.kind = bytes_str(strsep(&rest, "|")),
                                 .note = strtoull(strsep(&rest, "|"), NULL, 10),
                                 .seq = l->n + 1,
                                 .fields = l->fields[l->n]};
    while ((part = strsep(&rest, "|")) != NULL && r->fields_n < FIELDS_MAX) {
        const char *name = strsep(&part, "=");
        r->fields[r->fields_n++] =
            (struct voucher_field){.name = bytes_str(name), .text = bytes_str(part)};
    }
    l->n++;
}

static void print_claim(const struct loan *l)
{
    DEFER(loan_claim_fini) struct loan_claim claim = {0};
    DEFER(buf_fini) struct buf               why = {0};
    const struct loan_facts f = {.rows = {.records_n = l->n, .records = l->records}};
    struct date             cutoff;
    if (date_decode(bytes_str(l->cutoff), &cutoff) != GZ_OK) abort();
    const enum gz_err e = loan_claim_make(&f, cutoff, NULL, &claim, &why);
    json_t           *answer =
        e == GZ_OK ? json_pack("{s:O, s:O}", "question", claim.question, "result", claim.answer)
                             : json_pack("{s:s, s:s%}", "error", err_name(e), "why", why.p, why.n);
    if (e == GZ_OK) json_object_set_new(answer, "since", json_day(claim.notes[0].overdue_since));
    json_dumpf(answer, stdout, JSON_COMPACT);
    putchar('\n');
    json_decref(answer);
}

int main(void)
{
    struct loan *l = calloc(1, sizeof *l);
    char         line[LINE_SIZE];
    if (l == NULL) return 1;
    while (fgets(line, sizeof line, stdin) != NULL) {
        line[strcspn(line, "\n")] = 0;
        if (strcmp(line, "--") == 0) print_claim(l);
        else if (strncmp(line, "cutoff ", 7) != 0) add_record(l, line);
        else {
            l->n = 0;
            (void)snprintf(l->cutoff, sizeof l->cutoff, "%.10s", line + 7);
        }
    }
    free(l);
    return 0;
}
