/**
 * The reference page of an API. Anchors are `v12`, `request.Topics.TopicId` and those of its sections. It is apart from the
 * list of articles, which the editor's first script does not need.
 */
export const apiReferenceHref = (name: string, anchor?: string): string =>
  `reference/apis/${name}/${anchor === undefined ? '' : `#${anchor}`}`
