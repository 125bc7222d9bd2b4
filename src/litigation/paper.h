/* A paper of a suit as rows of cells, before anybody lays it out: printed as lines, drawn as PDF,
 * shown by a page, all from the same rows. Texts are UTF-8 and safe to print; \n parts the lines of
 * a cell. Pure; everything stands in the arena of whoever made it. */
#pragma once
#include "base/buf.h"

enum {
    PAPER_CELLS_MAX = 11, /* of a row: 附页1 has key, title and nine columns */
    PAPER_ROWS_MAX = 20000,
};

enum paper_kind {
    PAPER_COMPLAINT, /* 民事起诉状: key, label, text; a section title has no label */
    PAPER_ELEMENTS,  /* 案件要素表: code, element, value, source, evidence */
    PAPER_EVIDENCE,  /* 证据清单: number, name, source, purpose, pages, page, record, check;
 where the suit has them, the days on which it happened and was fixed */
    PAPER_INTEREST,  /* 利息计算表: number, item, from and to, days, formula, amount */
    PAPER_LETTER,    /* one page each: title, paragraphs */
    PAPER_FILING,    /* 在线提交的申请: member, type, value (data/forms/filing.txt) */
    PAPER_FILED,     /* 起诉状 of a filing, as a court lays it out: rows as of a complaint */
    PAPER_SITE,      /* 网站上填写的申请: name, type, value (data/forms/site.txt) */
};

/* A fact of the suit in a cell. */
struct paper_mark {
    size_t       cell, from, to; /* characters, not bytes; the last does not count */
    struct bytes sources;        /* JSON pointers, with a blank between */
};
struct paper_row {
    size_t       cells_n;
    struct bytes cells[PAPER_CELLS_MAX];
    struct bytes sources;  /* where its figures come from: members of the suit as JSON pointers, one
                              a  line; empty: none */
    struct bytes evidence; /* numbers of the evidence list that prove it, with a comma between */
    size_t       marks_n;
    const struct paper_mark *marks; /* by their place */
};
struct paper {
    enum paper_kind         kind;
    struct bytes            title; /* empty where the rows have it */
    struct bytes            head;  /* lines between title and table; of a complaint its notes */
    struct bytes            foot;  /* lines below the table, for hand and seal */
    size_t                  rows_n;
    const struct paper_row *rows;
    struct paper_row        columns; /* what stands above a list's columns; no cells: nothing */
};

/* Append the rows as lines: `|` between cells, ⏎ for a new line in one. */
enum gz_err paper_add_lines(const struct paper *p, struct buf *out);
/* Append the whole as JSON: texts, and rows of {"cells":[…],"sources":["/result/total"],
 * "evidence":[9],"marks":[{"cell":2,"from":0,"to":11,"sources":"/result/total"}]}. */
enum gz_err paper_add_json(const struct paper *p, struct buf *out);
