/* What was changed in a PDF after it had been signed: the revision that a signature covers, against
 * the file as it is. Decided on the objects that a reader shows, so it does not matter how they
 * were saved. */
#pragma once
#include "document/signature/pdf_signature_list.h"

/* How far the changes go, from harmless to grave: the greatest of several counts. */
enum pdf_change_level {
    PDF_LEVEL_NONE,    /* or what nobody sees: dates, proofs for the archive, further signatures */
    PDF_LEVEL_FORM,    /* forms were filled in */
    PDF_LEVEL_NOTES,   /* notes were put on pages */
    PDF_LEVEL_CHANGED, /* the document is another */
};
/* X(name, level, words): "%s" is the pages, 第 1、3 页; without it the change is of the whole file.
 */
#define PDF_CHANGE_TABLE(X)                                                                        \
    X(CONTENT, CHANGED, "%s的内容被改动")                                                          \
    X(RESOURCES, CHANGED, "%s所用的字体、图像或图层被替换")                                        \
    X(PAGES, CHANGED, "页面有增减或调换")                                                          \
    X(COVER, CHANGED, "%s加上或改动了可以遮住原文的批注")                                          \
    X(SEAL, CHANGED, "%s已有签章的外观被改动")                                                     \
    X(LOCKED, CHANGED, "%s签名时锁定的表单内容被改动")                                             \
    X(FIELD, CHANGED, "%s的表单域有增减或移动")                                                    \
    X(REFILLED, CHANGED, "%s签名时已填写或只读的表单内容被改动")                                   \
    X(STYLE, CHANGED, "表单所用的字体或样式被改动")                                                \
    X(FRAME, CHANGED, "%s的大小、方向或其他设置被改动")                                            \
    X(CATALOG, CHANGED, "文件的附件、图层、脚本或打开方式被改动")                                  \
    X(STRAY, CHANGED, "附加了没有编入目录的内容，有的阅读器会显示它")                              \
    X(FORM, FORM, "%s的表单有填写")                                                                \
    X(REDRAWN, FORM, "已填写的表单改由阅读器重新显示")                                             \
    X(NOTE, NOTES, "%s有批注增减或改动")
enum pdf_change_kind {
#define PDF_CHANGE_ENUM(name, level, words) PDF_CHANGE_##name,
    PDF_CHANGE_TABLE(PDF_CHANGE_ENUM)
#undef PDF_CHANGE_ENUM
        PDF_CHANGE_KINDS
};

enum { PDF_CHANGE_PAGES_MAX = 6 }; /* that are named; more are counted */

struct pdf_changes {
    struct {
        uint32_t n, pages[PDF_CHANGE_PAGES_MAX];
    } of[PDF_CHANGE_KINDS];
    uint32_t permitted; /* /P of a certification before: 1 nothing, 2 forms, 3 notes too; 0: none */
    uint32_t successor; /* its own field now holds this later signature of the list, counted from 1;
                           0: none */
};
/* Whether bytes behind a signature can change anything: what has no object of PDF in it cannot. */
bool        pdf_changes_possible(struct bytes added);
/* What was changed since the which'th signature. What was appended without any object of PDF is no
 * change. GZ_MALFORMED, GZ_LIMIT: it cannot be told. GZ_MEMORY. */
enum gz_err pdf_changes_find(struct pdf_file *f, const struct pdf_signature_list *all,
                             unsigned which, struct pdf_changes *out);
/* The same since any earlier revision: since->end is its size. */
enum gz_err pdf_changes_since(struct pdf_file *f, const struct pdf_signature_list *all,
                              const struct pdf_signature_place *since, struct pdf_changes *out);
/* page counts from 1; of a change of the whole file it is 0. */
void        pdf_changes_note(struct pdf_changes *c, enum pdf_change_kind kind, uint32_t page);
enum pdf_change_level pdf_changes_level(const struct pdf_changes *c);
/* Append in Chinese what there is: "第 1 页的内容被改动，第 2 页的…". Where the document is
 * another, what is harmless is left out. */
enum gz_err           pdf_changes_tell(const struct pdf_changes *c, struct buf *out);
