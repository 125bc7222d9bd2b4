/* Reads from a scan's path what paper it is. The evidence is served on the defendants, so a path
 * counts only if every word in it is known. A ZIP is one more folder, such as "HT-1.zip/". */
#pragma once
#include "base/buf.h"

enum loan_paper {
    LOAN_PAPER_CONTRACT,
    LOAN_PAPER_NOTE,
    LOAN_PAPER_REPAYMENTS, /* the core system's own statement */
    LOAN_PAPER_OTHER,      /* further evidence, which only a person's choice admits */
    LOAN_PAPER_IDENTITY,   /* this and the following belong to one party */
    LOAN_PAPER_GUARANTEE,
    LOAN_PAPER_SECURITY,
    LOAN_PAPERS
};
#define PAPER_OF_BORROWER "借款人"
#define PAPER_OF_HEAD     "法定代表人" /* or a shop's operator */

struct paper_path {
    struct bytes        text;
    struct bytes        contract_no, person; /* as the path writes them; either may be empty */
    struct bytes        borrower;
    const struct bytes *parties; /* the names of the loan's persons and firms */
    size_t              parties_n;
    size_t              own_n; /* the bytes of `text` below the folder with all the loan's files */
};
struct paper_name {
    enum loan_paper paper; /* LOAN_PAPERS: only a person can tell */
    const char     *role;  /* one of the two above, a party's role, or "" */
    /* If only unknown folders around a clear name keep the paper unknown: the path up to them, with
     * its last slash, and the paper that it is if a person accepts them. */
    struct bytes    folder;
    enum loan_paper paper_in_folder;
};
struct paper_name paper_name_read(const struct paper_path *path);
/* Returns the words of the path that name a further paper, without the loan's number and the page;
 * or nothing if it has none, as IMG_1.jpg. */
struct bytes      paper_name_title(const struct paper_path *path);
/* Appends what the path shares with the same paper of other loans and with its other pages. */
enum gz_err       paper_name_add_common(const struct paper_path *path, struct buf *out);
/* Appends the path as it is stored. A ZIP's name becomes a folder, or is left out if it says
 * nothing, so that a later ZIP can replace the file. */
enum gz_err       paper_name_add_stored(const struct paper_path *path, struct buf *out);

struct bytes paper_name_without_zip(struct bytes path);
struct bytes paper_name_without_folders(struct bytes path);
/* Whether the two are equal, apart from extensions and outer folders that only one has. */
bool         paper_name_ends_alike(struct bytes a, struct bytes b);
bool         paper_name_differs_in_extension(struct bytes a, struct bytes b); /* but ends alike */
/* Orders two files of one paper as its pages: 第2页 before 第十页, and 正面 before 反面. */
int          paper_name_compare(struct bytes a, struct bytes b);
