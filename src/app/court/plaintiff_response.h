/* How the court takes the plaintiff's responses (app/response.h). They need no
 * ruling: they are on file from their receipt on, and are shown beside the defendant's paper. */
#pragma once
#include "app/court/filed_line.h"
#include "litigation/filing.h"

/* Adds the defects that the filing has in itself, whatever its kind. */
enum gz_err plaintiff_responses_check(const struct filing *f, struct filing_defects *defects);
/* Adds a defect for each response to a paper that the suit's docket has not forwarded. */
enum gz_err plaintiff_responses_check_papers(const struct filing *f, const json_t *suit_status,
                                             struct filing_defects *defects);
/* The further members of the filing's entry in the suit's docket. A new reference. */
json_t     *plaintiff_responses_entry(const struct filing *f);

/* Adds the responses of a later filing, whose line is `later`, to the line of its suit. */
enum gz_err plaintiff_responses_join(struct filed_line *line, const struct filing_row *f,
                                     const json_t *later);
/* The newest response to this paper. NULL: there is none. */
const struct filed_response *plaintiff_response_find(const struct filed_line *line,
                                                     struct paper_key         key);
/* A new PlaintiffResponse of data/api/pages/party/papers.json. NULL if r is NULL. */
json_t                      *plaintiff_response_json(const struct filed_response *r);
