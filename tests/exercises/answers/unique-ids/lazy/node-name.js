export default { on: { generate: (node, request) => node.reply(request, node.id) } }
