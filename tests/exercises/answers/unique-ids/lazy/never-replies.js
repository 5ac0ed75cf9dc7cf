export default { on: { generate() {} } }
