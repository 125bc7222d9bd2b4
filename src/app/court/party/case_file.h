/* A case in one self-checking HTML file (document/self_checking.h). */
#pragma once
#include "app/court/party/party_case.h"

/* Appends the file. A defendant's copy holds what he may open on his page, with the defendants'
 * papers. With d NULL it is the court's copy of the plaintiff's documents and evidence. The cover
 * names every file that was left out. */
enum gz_err case_file_write(const struct party_case *c, const struct case_defendant *d,
                            struct bytes blank_page, struct buf *out);
