/* Finds what changed in a PDF after it was signed, by comparing the signed revision with the final
 * file. The comparison uses the objects that a viewer shows, so it does not depend on how they were
 * saved. */
#pragma once
#include "document/signature/pdf_signature_list.h"

/* The severity of changes, from harmless to serious. The highest level found applies. */
enum pdf_change_severity {
    /* No change, or only invisible ones: dates, long-term validation data, further signatures. */
    PDF_LEVEL_NONE,
    PDF_LEVEL_FORM,    /* Form fields were filled in. */
    PDF_LEVEL_NOTES,   /* Annotations were added or changed. */
    PDF_LEVEL_CHANGED, /* The document's content was modified. */
};
/* The types of change to a signed PDF, as X(name, severity, Chinese message). "%s" in a message
 * stands for the page numbers; a message without it concerns the whole file. */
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

/* The most page numbers to list for each type of change. Further pages are only counted. */
enum { PDF_CHANGE_PAGES_MAX = 6 };

struct pdf_changes {
    struct {
        uint32_t n, pages[PDF_CHANGE_PAGES_MAX];
    } by_kind[PDF_CHANGE_KINDS];
    /* The changes that the PDF's certification signature permits (DocMDP /P): 1 none, 2 form
     * filling, 3 also annotations. 0 if the PDF is not certified. */
    uint32_t docmdp_level;
    /* If the examined signature was later replaced by a new one in the same form field, the new
     * signature's position in the file, from 1. Otherwise 0. */
    uint32_t successor;
};
/* Returns true if the bytes appended after a signature could change the document, which requires a
 * PDF object or a cross-reference pointer in them. */
bool        pdf_changes_possible(struct bytes added);
/* Finds the changes made after signature number `signature_index` in `signatures`. Appended bytes
 * without PDF objects are not a change. Returns GZ_MALFORMED or GZ_LIMIT if the changes cannot be
 * determined, or GZ_MEMORY. */
enum gz_err pdf_changes_after_signature(struct pdf_file                 *f,
                                        const struct pdf_signature_list *signatures,
                                        unsigned signature_index, struct pdf_changes *out);
/* Finds the changes made since the earlier revision that ends at byte offset since->end. */
enum gz_err pdf_changes_since_revision(struct pdf_file *f, const struct pdf_signature_list *all,
                                       const struct pdf_signature_place *since,
                                       struct pdf_changes               *out);
/* Records a change. `page` counts from 1, and is 0 for a change to the whole file. */
void        pdf_changes_add(struct pdf_changes *c, enum pdf_change_kind kind, uint32_t page);
enum pdf_change_severity pdf_changes_highest_severity(const struct pdf_changes *c);
/* Appends a Chinese description of the changes, such as "the content of page 1 was modified". If
 * the document's content was modified, harmless changes are omitted. */
enum gz_err              pdf_changes_describe(const struct pdf_changes *c, struct buf *out);
